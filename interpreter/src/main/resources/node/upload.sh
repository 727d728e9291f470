# Saves stdin as the file $1. An interrupted transfer may still have the old file open, so this creates a new one.
[ ! -f "$1" ] || rm -f -- "$1"
exec cat >"$1"
