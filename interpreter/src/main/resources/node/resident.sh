# Runs jobs one after another on one SSH channel, so that a job needs no session, login shell or timer of its own.
# Its argument is the text of keeper.sh. It exits at the end of its input.
#
#   upg -> upg_dispatch -> upg_serve -> upg_respond -> upg
#               `---------- ticks ---------^
#
# upg sends an empty line every second while it waits. Any other line is a request:
#   upg-request TOKEN run ARGUMENTS_OF_upg_start...
#   upg-request TOKEN forget ID...
# The response ends with a line `\1upg-end TOKEN CODE fresh|stale` on both stdout and stderr.
. ./start.sh
. ./relay.sh
. ./remove.sh

# `read` fails on a line without its newline, so a request that was cut off never runs.
upg_dispatch() {
  while IFS="" TMOUT="" read -r upg_line; do
    if [ -z "$upg_line" ]; then
      echo tick >&3
    else
      printf '%s\n' "$upg_line"
    fi || return
  done
  echo eof >&3
}

# Whether the last job may have changed what a login shell exports. If so, the next job needs a new login shell.
upg_login_changed() {
  for upg_file in ~/.*shrc ~/.*shrc.d/* ~/.zshenv ~/.*profile ~/.ssh/environment ~/.config/fish/*.fish \
    /etc/*shrc /etc/zshenv /etc/zsh/zshenv /etc/profile /etc/profile.d /etc/profile.d/*; do
    # shellcheck disable=SC3013 # POSIX has -nt since 2024. A shell without it reports a change, which is safe.
    [ -e "$upg_file" ] && ! [ "$upg_dir/user" -nt "$upg_file" ] && return
  done
  return 1
}

# shellcheck disable=SC2120 # Each request sets the arguments.
upg_serve() {
  exec 3>&-
  trap 'echo quit' EXIT
  # Requests spell a newline as $upg_n.
  upg_n=$(printf '\n.')
  upg_n=${upg_n%.}
  while IFS="" TMOUT="" read -r upg_line; do
    eval "set -- $upg_line"
    upg_token=$2 upg_action=$3 upg_login=fresh
    shift 3
    if [ "$upg_action" = run ]; then
      upg_start "$@" && ! upg_login_changed || upg_login=stale
    else
      upg_remove "$@" </dev/null
      upg_code=$?
    fi
    echo over "$upg_code" "$upg_token" $upg_login
  done
  trap - EXIT
}

upg_respond() {
  exec 5>&2 2>/dev/null
  trap upg_hang_up EXIT
  while upg_relay; do
    upg_line="${upg_rest% *} $upg_value ${upg_rest#* }"
    printf '\1upg-end %s\n' "$upg_line" >&5
    printf '\1upg-end %s\n' "$upg_line"
  done
  trap - EXIT
}

upg_keeper=$1
{
  exec 2>/dev/null 3>&1
  upg_dispatch | upg_serve
} | upg_respond
