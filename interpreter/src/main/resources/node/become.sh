# Replaces this shell with the resident shell. Arguments: the text of resident.sh and of keeper.sh.
# They travel in the environment. On the command line they would clutter `ps`, and slow down every search for a server's process.
export upg_x="$1" upg_k="$2"
# shellcheck disable=SC2016 # The new shell expands it.
set -- sh -c 'eval "$upg_x"' upg
[ "${upg_group-}" != setsid ] || exec setsid "$@"
exec "$@"
