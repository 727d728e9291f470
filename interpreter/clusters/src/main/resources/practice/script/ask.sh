# How the tools of a practice host reach the cluster's model; sourced, with $practice set to the folder of this file.
#
# A request is a folder: named by the process id, or one of those that the model keeps ready for commands that are over soon. The model is
# told by a line in the fifo `bell`; it holds the write end of `answer` open from then on, so that a reader sees the end of file when the
# model's process is gone.

reach() {
  read -r model <"$practice/model"
  read -r spool <"$practice/spool"
  if ! kill -0 "$model" 2>/dev/null; then
    echo "the practice cluster is gone" >&2
    exit 1
  fi
}

begin() {
  reach
  request=$spool/$$
  [ ! -e "$request" ] || rm -rf "$request"
  trap 'rm -rf "$request"' EXIT
  trap 'exit 129' HUP
  trap 'exit 130' INT
  trap 'exit 143' TERM
  mkdir "$request" && mkfifo "$request/answer" || exit 1
}

# The same for a command that asks once: without beginning a process, as long as a folder is free. The model empties it when $$ has ended.
begin_command() {
  reach
  set -C
  for request in "$spool"/ready-*; do
    if { echo $$ >"$request/owner"; } 2>/dev/null; then
      set +C
      return
    fi
  done
  set +C
  begin
}

# ring WORD...: hands the request over.
ring() {
  printf '%s\n' "$@" >"$request/words"
  echo "${request##*/}" >"$spool/bell"
}

# take_input: what comes on standard input, for the model.
take_input() {
  while IFS= read -r line || [ -n "$line" ]; do
    printf '%s\n' "$line"
  done >"$request/in"
}

# answer: prints what the model has written, and ends with its exit status. Opened for writing, too: a process that the model's has just begun may hold the
# last command's end of a kept folder for a moment, and closing that would look like the end of this answer. `reaper.sh` ends who waits in vain.
answer() {
  exec 3<>"$request/answer"
  read -r code <&3
  exec 3>&-
  . "$request/out"
  exit "$code"
}
