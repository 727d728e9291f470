# Removes job directories when no resident.sh is available. The arguments are those of upg_remove.
. ./remove.sh

upg_remove "$@" && printf '\n\1job never\n'
