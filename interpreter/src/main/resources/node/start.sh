# Creates a job's directory and runs the job. Stdout carries events for relay.sh, one per line.
#
# The directory is ~/.upg/jobs/ID. Every release must be able to resume the jobs of earlier ones, so these files keep their format:
#   user        the user that sudo runs the command as, or -
#   start       the start time in seconds, by this host's clock. It is off if the clock was set after the resident shell started
#   uptime      the host's uptime at the start, in hundredths of a second. Missing without /proc, and in jobs of release 0.1.0
#   pid         the process id of keeper.sh. Creating this file is what starts a job. It holds 0 if status.sh canceled the job first
#   out, err    the command's output
#   code        the exit status, then `end` or `cut` (the disk was full). Invalid without the word
#               Release 0.1.0 also writes `torn` (an upload was cut off)
#   room        blanks that reserve space for `code` on a full disk
#   more, full  the disk check of relay.sh, and the flag that it failed
#   seen        empty; its timestamp is when relay.sh last copied output
. ./buffer.sh
. ./clock.sh

upg_refuse() {
  printf 'say refused %s\n' "$*"
  return 1
}

upg_abandon() {
  rm -rf "$upg_dir"
  upg_refuse "$@"
}

# recheck.sh, status.sh or another attempt to start this job may have created the directory already.
upg_create() {
  [ -n "${HOME-}" ] || upg_refuse "HOME is not set" || return
  # shellcheck disable=SC2174 # Only `jobs` and the job's directory have to be private.
  [ -d "$HOME/.upg/jobs" ] || mkdir -p -m 700 "$HOME/.upg/jobs" "$upg_dir"
  [ -d "$upg_dir" ] || mkdir -m 700 "$upg_dir" || [ -d "$upg_dir" ] && return
  # Capturing the error takes another process, so only this second attempt does.
  # shellcheck disable=SC2174
  upg_error=$(mkdir -p -m 700 "$HOME/.upg/jobs" "$upg_dir" 2>&1) || upg_refuse "$upg_error"
}

# Enters the directory. With noclobber, only one of several attempts to start the same job can create `user`.
upg_claim() {
  ! [ -L "$upg_dir" ] || upg_refuse "$upg_dir is a link" || return
  if cd "$upg_dir" && ! [ -e pid ]; then
    set -C
    true >user && set +C && return
    set +C
    [ -e user ] || upg_abandon "cannot write to $upg_dir" || return
  fi
  echo say exists
  return 1
}

# The job would write through a link that has the name of one of its files. A shell with noglob leaves the pattern.
upg_check_unused() {
  for upg_file in *; do
    case $upg_file in
      user|pid|"*") ;;
      *) upg_refuse "$upg_dir already has $upg_file"; return ;;
    esac
  done
}

# Opens the command's input as descriptor 6. The arguments are one of:
#   none 0        no input
#   text FORMAT   what printf makes of FORMAT, at most 4096 bytes
#   file FORMAT   the same of any size, always in a file, which another user can open as /dev/stdin
#   whole BYTES   stdin, received completely before the command starts
upg_open_input() {
  case $1 in
    none) exec 6</dev/null; return ;;
    text) upg_buffer "$2" && return ;;
  esac
  true >in && [ -f in ] || upg_abandon "cannot write to $upg_dir" || return
  # The input may be secret, so the file is unlinked before anything is written to it.
  # shellcheck disable=SC2094
  exec 6<in 7<in 8>>in
  rm -f in
  if [ "$1" != whole ]; then
    # Not every printf reports a failed write, so a second file confirms that there was space.
    # shellcheck disable=SC2059
    { printf "$2" >&8 && echo >./more && [ -s more ]; } || upg_abandon "cannot write to $upg_dir"
  else
    cat >&8
    upg_saved=$(($(wc -c <&7)))
    [ "$upg_saved" -eq "$2" ] || upg_abandon "only $upg_saved of $2 bytes of input could be saved in $upg_dir"
  fi
}

upg_keep() {
  # ksh passes on only the descriptors that the command line names, hence 6<&6.
  # progress.sh looks for a space after the id, hence the last word.
  # shellcheck disable=SC2016 # The new shell expands it.
  upg_k=$upg_keeper upg_o=$upg_origin upg_w=$1 \
    $upg_setsid sh -c 'eval "$upg_k"' upg-job "$upg_id" - 6<&6 7<&- 8>>out 9>>err
}

upg_prepare_and_run() {
  upg_create && upg_claim && upg_check_unused || return 255
  echo "$2" >user && [ -s user ] && true >out && true >err && printf %16384s "" >room ||
    upg_abandon "cannot write to $upg_dir" || return 255
  upg_open_input "$3" "$4" || return 255
  shift 4
  if [ "$1" = restore ]; then
    # Without space for its output, upg runs it outside a job.
    printf %1048576s "" >./more && echo >out && [ -s out ] && true >out && true >./more ||
      upg_abandon "less than 1 MiB is free in $upg_dir" || return 255
    shift
  fi
  echo open "$upg_id"
  upg_read_clock && echo "$upg_now" >start
  upg_read_uptime && echo "$upg_uptime" >./uptime
  upg_setsid=setsid
  command -v setsid >/dev/null || { upg_setsid=; set -m; }
  # This must stay in the foreground: a background process ignores INT and QUIT, and the command would inherit that.
  if [ -z "${upg_p-}" ]; then
    upg_keep "$1" </dev/null
  else
    # A password takes a pipe: the input may be a file, and `ps e` shows the environment.
    printf '%s\n' "$upg_p" | upg_keep "$1"
  fi
}

# upg_start ID USER INPUT_KIND INPUT [restore] WORDS
# WORDS is for keeper.sh, and so is a password in upg_p.
# Sets upg_code to the job's exit status, or to 255 if it has none.
upg_start() {
  upg_id=$1
  upg_dir=${HOME-}/.upg/jobs/$1
  upg_prepare_and_run "$@"
  upg_code=$?
  [ $upg_code -le 255 ] || upg_code=255
  set +m
  exec 6<&- 7<&- 8>&-
  cd "$upg_origin" || return
}

upg_origin=$PWD
# The environment has the text of keeper.sh, and that of this script.
upg_keeper=${upg_k-}
unset upg_k upg_x
