doubt() { echo "$*" >&2; exit 11; }
new_control() { control "$NEW_BIN" "$new" "$1"; }
require_unused() {
  new=$NEW_DATA
  if [ -e "$WORK/abandoned" ]; then new=$WORK/abandoned; fi
  require_readable "$OLD_DATA/global/pg_control" "$OLD_DATA/global/pg_control.old" "$new/global/pg_control" "$WORK/upgraded"
  [ "$(old_control 'Database system identifier')" = "$SYSTEM_ID" ] || doubt "$OLD_DATA has no valid pg_control of this cluster"
  if [ ! -e "$new" ] && [ -d "$WORK/discarded" ]; then return; fi
  if is_promoted; then doubt "$new has been promoted"; fi
  if was_never_linked; then return; fi
  [ -e "$new" ] || doubt "$new is missing. If you have moved it, move it back and run the rollback again"
  checkpoint=$(new_control 'Latest checkpoint location')
  [ -n "$checkpoint" ] || doubt "$new has no valid pg_control"
  if [ -s "$WORK/upgraded" ]; then
    [ "$checkpoint" = "$(cat "$WORK/upgraded")" ] || doubt "$new has a checkpoint that pg_upgrade didn't write"
    require_idle
  else
    require_unused_by_time
  fi
  require_shared_unchanged
}
is_promoted() {
  for field in "Latest checkpoint's TimeLineID" "Min recovery ending loc's timeline"; do
    case $(new_control "$field") in ''|0|1) ;; *) return 0 ;; esac
  done
  for file in $(existing "$new"/pg_wal/0*); do
    case $(basename "$file") in
      00000001*) ;;
      *.history) cmp -s "$file" "$OLD_DATA/pg_wal/$(basename "$file")" || return 0 ;;
      *) return 0 ;;
    esac
  done
  [ -e "$WORK/promoted" ]
}
was_never_linked() {
  if is_disabled || [ -e "$WORK/upgraded" ]; then return 1; fi
  # shellcheck disable=SC2086 # several patterns
  for place in $(existing "$new" $NEW_OUTSIDE); do
    linked=$(find "$place" -ignore_readdir_race -type f -links +1 -print -quit) && [ -z "$linked" ] || return 1
  done
}
require_idle() {
  state=$(new_control 'Database cluster state')
  case $state in
    'shut down'|'shut down in recovery'|'in archive recovery') ;;
    *) doubt "$new has been started as a primary: its state is '$state'" ;;
  esac
  case $("$NEW_BIN/pg_waldump" -p "$new/pg_wal" -t 1 -s "$checkpoint" -n 2 2> /dev/null | grep -c '^rmgr: ') in
    1) ;;
    2) doubt "$new has written WAL since its last checkpoint" ;;
    *) doubt "$NEW_BIN/pg_waldump can't read the last checkpoint in $new/pg_wal" ;;
  esac
}
