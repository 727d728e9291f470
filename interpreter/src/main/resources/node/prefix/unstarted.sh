# Stops an upload if its job has already started or was canceled.
# shellcheck disable=SC2154 # upg sets upg_j to the job's id.
if [ -e "${HOME-}/.upg/jobs/$upg_j/user" ] || [ -e "${HOME-}/.upg/jobs/$upg_j/pid" ]; then
  printf '\n\1job exists\n' >&2
  exit 255
fi
