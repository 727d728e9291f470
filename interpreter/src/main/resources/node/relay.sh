# The only writer to the SSH channel, so marks and output never interleave. Reads events from stdin:
#   say TEXT             the job wasn't started, and why
#   open ID              its files exist
#   pid PID              its keeper is running
#   tick                 a second has passed
#   over CODE REST       it has finished
#   request TOKEN REST   a request other than a job, which resident.sh handles
#   old                  the clock may have been set since clock.sh read it, so locks must run `date` themselves
#   eof                  no more ticks will come, because upg has disconnected
#   quit                 no more events will come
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

# upg_read_offset PID DESCRIPTOR
# The first line of fdinfo is `pos:` and the file offset (see proc_pid_fdinfo(5)). Fails without Linux's /proc.
# shellcheck disable=SC2034
upg_read_offset() {
  [ -r "/proc/$1/fdinfo/$2" ] && read -r upg_line upg_offset <"/proc/$1/fdinfo/$2"
}

# upg_is_copied FILE READER WRITER
# Whether the file has nothing new, going by the offsets of this shell's descriptor and the keeper's. Only the timestamp shows what a
# command writes after it has opened /dev/stdout itself.
upg_is_copied() {
  upg_is_empty "$1" && return
  # shellcheck disable=SC3013 # POSIX has -nt since 2024. A shell without it always copies.
  [ "$upg_dir/seen" -nt "$upg_dir/$1" ] || return
  if upg_read_offset "$upg_running" "$3"; then
    upg_written=$upg_offset
    upg_read_offset self "$2" && [ "$upg_offset" -ge "$upg_written" ]
  else
    # There is no /proc, or ksh has moved the descriptor. Timestamps can mislead, so every tenth tick ignores them.
    [ $((upg_ticks % 10)) -ne 0 ]
  fi
}

# After a copy, a small offset proves that the file is far below the limit.
upg_is_small() {
  upg_read_offset self "$1" && [ "$upg_offset" -lt 1048576 ]
}

# New output costs one process. The shell's own `read` can't copy it: that drops NUL bytes, and in dash nothing limits the length of a line.
upg_tick() {
  kill -0 $$ || return
  # Before the marks are sent, upg would discard output as text from the login shell.
  [ -n "$upg_running" ] || return 0
  upg_check_disk
  upg_ticks=$((upg_ticks + 1)) upg_new_out=1 upg_new_err=1
  upg_is_copied out 3 8 && upg_new_out=
  upg_is_copied err 4 9 && upg_new_err=
  [ -n "$upg_new_out$upg_new_err" ] || return 0
  true >"$upg_dir/seen"
  upg_copied=1
  [ -z "$upg_new_out" ] || upg_copy_some out <&3 || return
  [ -z "$upg_new_err" ] || upg_copy_some err <&4 >&5 || return
  { upg_is_small 3 && upg_is_small 4; } || ! upg_over_limit
}

upg_open() {
  upg_dir=$HOME/.upg/jobs/$1
  [ -r "$upg_dir/out" ] && [ -r "$upg_dir/err" ] && exec 3<"$upg_dir/out" 4<"$upg_dir/err"
}

upg_drain() {
  [ -z "$upg_running" ] || upg_copy_rest || upg_hang_up
}

# Relays events until `over` or `request`, which it leaves in upg_event, upg_value and upg_rest. Fails at the end of the events.
# shellcheck disable=SC2034 # resident.sh reads upg_copied, and clock.sh reads upg_first_time.
upg_relay() {
  upg_running=
  upg_copied=
  upg_ticks=0
  upg_alone=
  while TMOUT="" read -r upg_event upg_value upg_rest; do
    case $upg_event in
      say) printf '\n\1job %s %s\n' "$upg_value" "$upg_rest" >&5 ;;
      open) upg_open "$upg_value" ;;
      pid) upg_running=$upg_value; printf '\1upg %s\n' "$upg_value" >&5; printf '\1upg\n' ;;
      tick) upg_tick || upg_hang_up ;;
      over|request) return 0 ;;
      old) upg_first_time= ;;
      eof) upg_alone=1 ;;
      quit) upg_hang_up ;;
    esac
    while [ -n "$upg_alone" ] && [ -n "$upg_running" ] && sleep 1 && kill -0 "$upg_running"; do
      upg_check_disk
    done
  done
  return 1
}
