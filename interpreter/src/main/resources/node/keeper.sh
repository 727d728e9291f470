# Runs a job's command and records its exit status. It has its own session, so it outlives the SSH connection.
#
# Its command line has only the job's id, so that a command that searches the process list doesn't find it. The environment has the rest:
#   upg_o   the login's working directory
#   upg_w   the quoted words that start the command's shell. `simple DIRECTORY TEXT SCRIPT` may precede them: TEXT is a program with
#           literal arguments, and the shell runs SCRIPT if this one can't start it
#           So may `password SCRIPT`: then they end with `-c`, and sudo and SCRIPT read the password ahead of the command's input
# Stdin has the password for sudo, if there is one.
# The current directory is the job's. Descriptors 6, 8 and 9 are the command's stdin, stdout and stderr.
# shellcheck disable=SC2154
. ./program.sh

echo pid $$
exec >/dev/null
trap : HUP INT TERM
IFS="" TMOUT="" read -r upg_p

# Whoever creates `pid` decides: this script starts the job, status.sh cancels it. 254 means "not started".
set -C
if ! { echo $$ >pid && [ -s pid ]; }; then
  [ -s pid ] || rm -f pid
  exit 254
fi
set +C

# shellcheck disable=SC2120 # It sets its own arguments.
upg_run() {
  cd -- "$upg_o" || exit 126
  eval "set -- $upg_w"
  unset OLDPWD upg_k upg_o upg_w
  if [ "$1" = simple ]; then
    upg_d=$2
    if [ -n "$upg_d" ]; then
      . ./prefix/cd.sh
    fi
    upg_is_program "${3%% *}" 2>/dev/null && eval "exec $3"
    export upg_u="$4"
    shift 4
  fi
  if [ "$1" = password ]; then
    upg_script=$2
    shift 2
    . ./prefix/password.sh
    exec 9>&2 2>/dev/null
    # Nothing waits for cat, because the command may leave its input unread to a daemon.
    { printf '%s\n\n' "$upg_p"; cat <&7 9>&- & } 7<&0 | "$@" "$upg_script" 2>&9
    exit
  fi
  # sudo closes all other descriptors. A mark on stderr separates its messages from the command's.
  [ "$1" != sudo ] || exec "$@"
  # The command's shell takes its stderr from 9 once it has started. That drops bash's warning about a missing locale.
  exec "$@" 9>&2 2>/dev/null
}

(upg_run) <&6 >&8 2>&9 6<&- 8>&- 9>&-
upg_code=$?
upg_outcome=end

# Many programs ignore write errors, so output counts as incomplete if the disk is or was full.
if [ -e room ] && { ! printf %16384s "" >>room || [ -e full ]; }; then
  upg_outcome="cut"
fi
true >room

# ksh reports signal N as 256+N.
[ $upg_code -le 255 ] || upg_code=$((upg_code - 128))
echo "$upg_code $upg_outcome" >code
[ $upg_outcome = end ] || exit 255
exit $upg_code
