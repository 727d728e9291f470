# Runs one job on a channel of its own and exits with the job's status. For jobs that resident.sh can't take, such as those with large input.
# The arguments are those of upg_start. If `password` precedes them, the first line of stdin is the password for sudo.
. ./start.sh
. ./relay.sh

if [ "$1" = password ]; then
  IFS="" TMOUT="" read -r upg_p || exit 255
  shift
fi
{
  exec 2>/dev/null
  {
    trap 'kill $!; exit' TERM
    while :; do
      sleep 1 >/dev/null &
      wait $!
      echo tick || exit
    done
  } &
  upg_ticker=$!
  trap 'echo quit' EXIT
  upg_start "$@"
  trap - EXIT
  # Without a reader the ticker has exited, perhaps hours ago, and its process id may be another's.
  echo over "$upg_code" && kill $upg_ticker
} | {
  exec 5>&2 2>/dev/null
  trap upg_hang_up EXIT
  upg_relay || upg_hang_up
  upg_drain
  trap - EXIT
  exit "$upg_value"
}
