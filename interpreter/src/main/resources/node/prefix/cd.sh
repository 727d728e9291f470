# Changes to the command's working directory.
# shellcheck disable=SC2154 # upg sets upg_d.
CDPATH="" cd -- "$upg_d" >/dev/null 2>&1 || {
  printf "upg: %s: no such directory, or permission denied\n" "$upg_d" >&2
  exit 126
}
