# Prints the lines of $file that match $pattern, unless it is one of the arguments, which the run replaces.
# $outside starts as $file, and becomes its path on the node if a container has it in a mount.
if [ -n "$engine" ]; then
  outside=$("$engine" container inspect --format "$mounts" -- "$container" | sort | FILE=$file awk '
    NF == 2 && index(ENVIRON["FILE"] "/", $1 "/") == 1 { found = $2 substr(ENVIRON["FILE"], length($1) + 1) } END { print found }') || exit 1
fi
for target; do
  if [ "$(readlink -m -- "$target")" = "$(readlink -m -- "$outside")" ]; then echo "replaced $target"; exit; fi
done
if error=$(reader "$file" 2>&1 > /dev/null); then
  reader "$file" | sed '/^[[:space:]]*#/d; s/\r$//' |
    { grep "$options" -e "$pattern" || [ $? = 1 ]; } | sed 's/^/line /' && echo end
  exit
fi
case $error in
  *[Nn]'o such container'*) echo unread ;;
  *[Nn]'o such file'*|*'Not a directory'*|*'not find the file'*) echo missing ;;
  *'Is a directory'*) echo end ;;
  *) echo unread ;;
esac
