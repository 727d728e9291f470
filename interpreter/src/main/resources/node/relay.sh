# The only writer to the SSH channel, so marks and output never interleave. Reads events from stdin:
#   say TEXT         the job wasn't started, and why
#   open ID          its files exist
#   pid PID          its keeper is running
#   tick             a second has passed
#   over CODE REST   it has finished
#   lock TOKEN REST  a lock request, which resident.sh handles
#   eof              no more ticks will come, because upg has disconnected
#   quit             no more events will come
. ./output.sh

# Closes the channel without a result. The job keeps running, and upg checks it with status.sh.
upg_hang_up() {
  trap - EXIT
  kill $$
  exit 255
}

# The disk may be full now and have space again by the time the command exits.
upg_check_disk() {
  { printf %16384s "" >"$upg_dir/more" && true >"$upg_dir/more"; } || true >"$upg_dir/full"
}

upg_tick() {
  kill -0 $$ || return
  # Before the marks are sent, upg would discard output as text from the login shell.
  [ -n "$upg_running" ] || return 0
  upg_check_disk
  upg_is_empty out && upg_is_empty err && return
  # A quiet job costs no process. Timestamps can mislead, so every tenth tick ignores them.
  upg_quiet=$(((upg_quiet + 1) % 10))
  # shellcheck disable=SC3013 # POSIX has -nt since 2024. A shell without it always copies.
  [ $upg_quiet -ne 0 ] && [ "$upg_dir/seen" -nt "$upg_dir/out" ] && [ "$upg_dir/seen" -nt "$upg_dir/err" ] && return
  true >"$upg_dir/seen"
  upg_copied=1
  ! upg_over_limit && upg_copy_some
}

upg_open() {
  upg_dir=$HOME/.upg/jobs/$1
  [ -r "$upg_dir/out" ] && [ -r "$upg_dir/err" ] && exec 3<"$upg_dir/out" 4<"$upg_dir/err"
}

upg_drain() {
  [ -z "$upg_running" ] || upg_copy_rest || upg_hang_up
}

# Relays events until `over` or `lock`, which it leaves in upg_event, upg_value and upg_rest. Fails at the end of the events.
# shellcheck disable=SC2034 # resident.sh reads upg_copied.
upg_relay() {
  upg_running=
  upg_copied=
  upg_quiet=0
  upg_alone=
  while TMOUT="" read -r upg_event upg_value upg_rest; do
    case $upg_event in
      say) printf '\n\1job %s %s\n' "$upg_value" "$upg_rest" >&5 ;;
      open) upg_open "$upg_value" ;;
      pid) upg_running=$upg_value; printf '\1upg %s\n' "$upg_value" >&5; printf '\1upg\n' ;;
      tick) upg_tick || upg_hang_up ;;
      over|lock) return 0 ;;
      eof) upg_alone=1 ;;
      quit) upg_hang_up ;;
    esac
    while [ -n "$upg_alone" ] && [ -n "$upg_running" ] && sleep 1 && kill -0 "$upg_running"; do
      upg_check_disk
    done
  done
  return 1
}
