# Reports the status of the job whose id is $1. If another login started it, $2 is that login's home directory.
#   never                              it hasn't started, and from now on it can't
#   closed DIRECTORY                   no access, so the status is unknown
#   busy DIRECTORY                     no access to another login's job, but its keeper is running
#   running|much|lost PID/AGE/USER     `much`: over the output limit. PID is 0 and AGE is empty if unknown
#   end|torn|cut CODE/USER             see `code` in start.sh
. ./clock.sh
. ./output.sh
. ./progress.sh

upg_report() {
  printf '\n\1job %s\n' "$*"
  exit
}

upg_jobs=${2:-${HOME-}}/.upg/jobs
upg_dir=$upg_jobs/$1

# A request to start the job may still be on its way. Creating the directory and `pid` first cancels it.
if [ -n "${2-}" ]; then
  # Not `jobs`, which that login couldn't use afterwards.
  mkdir -m 700 "$upg_dir" 2>/dev/null
  if ! [ -x "$upg_dir" ]; then
    { cat /proc/[0-9]*/cmdline | tr '\0' ' '; ps -A -ww -o args=; } 2>/dev/null | grep -q "[u]pg-job $1 " && upg_report busy "$upg_dir"
    upg_report closed "$upg_dir"
  fi
else
  { [ -n "${HOME-}" ] && cd "$HOME" 2>/dev/null; } || upg_report closed "${HOME:-HOME, which is not set,}"
  # shellcheck disable=SC2174 # Only `jobs` has to be private.
  { mkdir -p -m 700 "$upg_jobs" && mkdir -m 700 "$upg_dir"; } 2>/dev/null
  if ! [ -e "$upg_dir" ]; then
    for upg_above in "$HOME/.upg" "$upg_jobs"; do
      { [ -d "$upg_above" ] || [ -L "$upg_above" ]; } && ! [ -x "$upg_above" ] && upg_report closed "$upg_above"
    done
    upg_report never
  fi
fi
cd "$upg_dir" 2>/dev/null || upg_report closed "$upg_dir"
(set -C; exec 8>pid && { echo 0 >&8; :; }) 2>/dev/null && upg_report never
# Without a free inode, the keeper couldn't create it either.
[ -e pid ] || upg_report never

# The keeper may have created `pid` and not yet written to it.
upg_pid=
upg_tries=10
until { read -r upg_pid <pid; } 2>/dev/null || [ $upg_tries -eq 0 ] || ! [ -e pid ]; do
  sleep 1
  upg_tries=$((upg_tries - 1))
done
[ "$upg_pid" = 0 ] && upg_report never
upg_pid=${upg_pid:-0}

upg_age=
{ read -r upg_age <start; } 2>/dev/null
[ -z "$upg_age" ] || upg_age=$(($(date +%s) - upg_age))
upg_user=-
{ read -r upg_user <user; } 2>/dev/null
upg_state=running
upg_over_limit && upg_state=much

if ! upg_finished; then
  if upg_alive "$1" "$upg_pid"; then
    # A job must not time out because someone has set the clock.
    { read -r upg_started <uptime; } 2>/dev/null && upg_read_uptime && upg_age=$(((upg_uptime - upg_started) / 100))
    upg_report $upg_state "$upg_pid/$upg_age/$upg_user"
  fi
  # It may have finished between the two checks.
  upg_finished || upg_report lost "$upg_pid/$upg_age/$upg_user"
fi
upg_report "$upg_outcome" "$upg_code/$upg_user"
