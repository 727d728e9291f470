restore_new() { if [ -e "$WORK/abandoned" ]; then mv -T "$WORK/abandoned" "$NEW_DATA"; fi; }
discard_new() {
  restore_new
  require_unused
  if [ -e "$NEW_DATA" ]; then
    halt "$NEW_BIN" "$NEW_DATA"
    remove "$WORK/discarded"
    mv -T "$NEW_DATA" "$WORK/abandoned"
    if runs "$WORK/abandoned"; then restore_new; doubt "$NEW_DATA has been started again"; fi
    (require_unused 2> /dev/null) || { restore_new; doubt "$NEW_DATA has changed while upg stopped it"; }
    mv -T "$WORK/abandoned" "$WORK/discarded"
    sync "$WORK" "$(dirname "$NEW_DATA")"
  fi
  if is_disabled; then
    mv "$OLD_DATA/global/pg_control.old" "$OLD_DATA/global/pg_control"
    sync "$OLD_DATA/global"
  fi
  rm -f "$WORK/upgraded"
}
remove_new() {
  for kept in $(existing "$NEW_DATA" "$WORK/abandoned"); do die "$kept may have writes that $OLD_DATA lacks, so upg keeps it"; done
  # shellcheck disable=SC2086 # several patterns
  remove_outside "$OLD_DATA" $NEW_OUTSIDE
  remove "$WORK/discarded"
}
