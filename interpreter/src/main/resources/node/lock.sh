# Manages a run's lock file on this node. Every action is safe to repeat. Exits with 90 if it can't write.
#
# Arguments: ACTION LOCK RECORD RUN [FORMER_RUN CONTENT]
#   hold      takes or renews the lock. Prints `ours`, or `held` and the current file
#   take      the same, but first removes a lock of FORMER_RUN, or, if that is empty, a lock that names no run
#   release   removes the lock if it belongs to RUN
#   last      prints RECORD, if it exists
# RECORD is the file that remembers which run last changed the node. It is empty if this run hasn't.
# This is also part of resident.sh, so it must not read stdin or leave a process behind.
. ./clock.sh
. ./prefix/newline.sh

upg_read_clock

# Not TMPDIR, which may differ between users. /tmp is only the fallback, because a reboot empties it.
upg_dir=${UPG_LOCK_DIR:-}
if [ -z "$upg_dir" ]; then
  upg_dir=/var/tmp
  [ -d $upg_dir ] && [ -w $upg_dir ] || upg_dir=/tmp
fi
# In a subdirectory without the sticky bit, one user can replace another's file.
upg_dir=$upg_dir/upg-lock
[ -d "$upg_dir" ] || mkdir -m 0777 "$upg_dir" 2>/dev/null || [ -d "$upg_dir" ] || mkdir "$upg_dir" || exit 90
[ ! -L "$upg_dir" ] || { echo "$upg_dir is a symbolic link" >&2; exit 90; }

upg_lock=$upg_dir/$2
upg_record=$upg_dir/$3
upg_new=$upg_lock.$$
# ln and mv would put the file inside a directory and report success.
[ ! -d "$upg_lock" ] || { echo "$upg_lock is a directory" >&2; exit 90; }
umask 022
# A file that someone else has just created is never overwritten.
set -C

# upg_belongs FILE RUN
upg_belongs() {
  upg_owner=
  [ -r "$1" ] && while IFS="" read -r upg_field || [ -n "$upg_field" ]; do
    case $upg_field in
      run=?*) upg_owner=${upg_field#run=} ;;
    esac
  done 2>/dev/null <"$1"
  [ "$upg_owner" = "$2" ]
}

# Writes the output of a command and the current time to upg_new.
upg_write() {
  if [ -e "$upg_new" ] || [ -L "$upg_new" ]; then
    rm -f "$upg_new" || return
  fi
  { "$@" && echo "renewed=$upg_now"; } >"$upg_new" && [ -s "$upg_new" ] && return
  rm -f "$upg_new"
  return 1
}

upg_without_time() {
  while IFS="" read -r upg_field; do
    case $upg_field in
      renewed=*) ;;
      *) printf '%s\n' "$upg_field" ;;
    esac
  done <"$upg_lock"
}

upg_show() {
  echo "$1"
  echo "now=$upg_now"
  cat "$2"
}

if [ "$1" = last ]; then
  [ ! -f "$upg_record" ] || upg_show last "$upg_record"
  exit
fi

if [ "$1" = release ]; then
  upg_belongs "$upg_lock" "$4" || exit 0
  # The run may have worked on the node ever since the last renewal, so the record gets the current time.
  if [ -n "$3" ]; then
    upg_write upg_without_time && mv -f "$upg_new" "$upg_record" || rm -f "$upg_new"
  fi
  exec rm -f "$upg_lock"
fi

if ! upg_write printf %s "$6"; then
  # On a full disk, a run keeps the lock that it has, so that it can still restore settings.
  [ -f "$upg_lock" ] && ! [ -L "$upg_lock" ] || exit 90
  if upg_belongs "$upg_lock" "$4" || { [ "${5%@*}" = "${4%@*}" ] && upg_belongs "$upg_lock" "$5"; }; then
    # Overwriting needs no space. Blanks cover the rest of the old text. Another user's file stays as it is.
    # shellcheck disable=SC2094,SC2154 # The size is read first. newline.sh sets upg_n.
    { printf "%-$(($(wc -c <"$upg_lock")))s" "renewed=$upg_now$upg_n$6" 1<>"$upg_lock"; } 2>/dev/null
    upg_belongs "$upg_lock" "$4" || exit 90
    echo ours
  else
    [ "$1" = hold ] || exit 90
    upg_show held "$upg_lock"
  fi
  exit
fi

# Two runs may take over at once. The one that finds it has moved the other's new lock puts it back.
if [ "$1" = take ] && upg_belongs "$upg_lock" "$5" && mv "$upg_lock" "$upg_new.old" 2>/dev/null; then
  upg_belongs "$upg_new.old" "$5" || ln "$upg_new.old" "$upg_lock" 2>/dev/null
  rm -f "$upg_new.old"
fi

# ln is atomic and fails if the lock exists.
if ! [ -e "$upg_lock" ] && ln "$upg_new" "$upg_lock" 2>/dev/null; then
  [ -n "$3" ] && mv -f "$upg_new" "$upg_record" 2>/dev/null || rm -f "$upg_new"
elif upg_belongs "$upg_lock" "$4"; then
  mv -f "$upg_new" "$upg_lock" || exit
  [ -z "$3" ] || ln -f "$upg_lock" "$upg_record" 2>/dev/null
else
  rm -f "$upg_new"
  upg_show held "$upg_lock"
  exit
fi
echo ours
