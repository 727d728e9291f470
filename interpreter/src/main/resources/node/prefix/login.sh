# Runs in the login shell, before a program with literal arguments. Unless this shell can start the program with the same result,
# it replaces itself with the command's own shell.
# Arguments: the working directory, which may be empty, the command, the script for its own shell, then the words that start that shell.
# shellcheck disable=SC3013,SC3028,SC3044,SC3045,SC3047 source-path=SCRIPTDIR

upg_is_suitable() {
  # Both shells must be bash, because a script without a `#!` line runs in whichever shell starts it.
  [ -n "${BASH_VERSINFO-}" ] && { [ "$4" = bash ] || [ "$BASH" -ef /bin/sh ]; } || return
  # An older bash may stay as the program's parent, with the command on its command line.
  case $BASH_VERSION in
    [1-4].*|5.0.*) return 1 ;;
  esac
  # The user's startup files may have changed options or defined functions.
  [ "$-" = hBc ] && ! builtin shopt -q expand_aliases || return
  for upg_name in "${2%% *}" cd printf trap type; do
    ! builtin declare -F "$upg_name" || return
  done
  [ -z "$1" ] || CDPATH="" cd -- "$1" || return
  type -P "${2%% *}" && return
  [ -z "$1" ] || cd - || exit
  return 1
}

if ! upg_is_suitable "$@" >/dev/null 2>&1; then
  export upg_u="$3"
  shift 3
  exec "$@"
fi
trap - EXIT ERR DEBUG CHLD
. ./pid.sh
. ./mark.sh
