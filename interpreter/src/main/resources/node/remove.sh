# upg_remove ID...
# Removes the directories of finished jobs. Succeeds if all of them are gone.
upg_remove() {
  [ -n "${HOME-}" ] || return
  [ -e "$HOME/.upg/jobs" ] || return 0
  (cd "$HOME/.upg/jobs" && exec rm -rf "$@") || return
  for upg_id do
    ! [ -e "$HOME/.upg/jobs/$upg_id" ] || return
  done
}
