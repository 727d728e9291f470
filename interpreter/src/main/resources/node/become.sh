# Replaces this shell with the resident shell. Arguments: the text of resident.sh and of keeper.sh.
# They travel in the environment. On the command line they would clutter `ps`, and slow down every search for a server's process.
export UPG_RESIDENT="$1" UPG_KEEPER="$2"
# shellcheck disable=SC2016 # The new shell expands these.
set -- sh -c 'set -- "$UPG_KEEPER" "$UPG_RESIDENT"; unset UPG_KEEPER UPG_RESIDENT; eval "$2"' upg
[ "${upg_group-}" != setsid ] || exec setsid "$@"
exec "$@"
