# Manages a run's lock file on this node. Every action is safe to repeat. Exits with 90 if it can't write.
#
# Arguments: ACTION LOCK RECORD RUN [FORMER_RUN]
#   hold      takes or renews the lock, whose content comes from stdin. Prints `ours`, or `held` and the current file
#   take      the same, but first removes a lock of FORMER_RUN, or, if that is empty, a lock that names no run
#   release   removes the lock if it belongs to RUN
#   last      prints RECORD, if it exists
# RECORD is the file that remembers which run last changed the node. It is empty if this run hasn't.

upg_now=$(date +%s)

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

# upg_belongs FILE RUN
upg_belongs() {
  if [ -n "$2" ]; then
    grep -q -x -F "run=$2" "$1" 2>/dev/null
  else
    ! grep -q "^run=." "$1"
  fi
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
    ({ grep -v "^renewed=" "$upg_lock"; echo "renewed=$upg_now"; } >"$upg_new") && mv -f "$upg_new" "$upg_record" || rm -f "$upg_new"
  fi
  exec rm -f "$upg_lock"
fi

if [ -e "$upg_new" ] || [ -L "$upg_new" ]; then
  rm -f "$upg_new" || exit 90
fi
# With -C, a file that someone else has just created is never overwritten.
(set -C; { cat && printf "renewed=%s\n" "$upg_now"; } >"$upg_new") || exit 90

# Two runs may take over at once. The one that finds it has moved the other's new lock puts it back.
if [ "$1" = take ] && upg_belongs "$upg_lock" "$5" && mv "$upg_lock" "$upg_new.old" 2>/dev/null; then
  upg_belongs "$upg_new.old" "$5" || ln "$upg_new.old" "$upg_lock" 2>/dev/null
  rm -f "$upg_new.old"
fi

# ln is atomic and fails if the lock exists.
if ln "$upg_new" "$upg_lock" 2>/dev/null; then
  rm -f "$upg_new"
elif upg_belongs "$upg_lock" "$4"; then
  mv -f "$upg_new" "$upg_lock" || exit
else
  rm -f "$upg_new"
  upg_show held "$upg_lock"
  exit
fi
[ -z "$3" ] || ln -f "$upg_lock" "$upg_record" 2>/dev/null
echo ours
