# Copies a job's output to upg. upg_dir is its directory, descriptors 3 and 4 read `out` and `err`, and 5 is upg's stderr.

# A file that the command has removed may still hold output.
upg_is_empty() {
  [ -e "$upg_dir/$1" ] && ! [ -s "$upg_dir/$1" ]
}

# The limit is 1 GiB, in blocks of 512 bytes.
upg_over_limit() {
  upg_is_empty out && upg_is_empty err && return 1
  [ -n "$(find "$upg_dir/out" "$upg_dir/err" -size +2097152 2>/dev/null)" ]
}

# upg_copy_some FILE, which is open as stdin
# Copies at most 16 MiB, so that the limit is checked even if the command prints faster than the network can send.
upg_copy_some() {
  upg_is_empty "$1" || dd bs=65536 count=256
}

upg_copy_rest() {
  upg_is_empty out || cat <&3 || return
  upg_is_empty err || cat <&4 >&5
}
