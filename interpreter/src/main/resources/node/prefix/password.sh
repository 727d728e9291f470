# shellcheck shell=sh
# Checks the password in upg_p. Arguments: the words that start a shell through `sudo -S`, up to `-c`.
# After a wrong password, sudo takes each further line of its input for another attempt. Here there is none.
# shellcheck disable=SC2154
printf '%s\n' "$upg_p" | LC_ALL=C "$@" : >&2 || exit
