# Checks on the job in the current directory.

# Sets upg_code and upg_outcome.
upg_finished() {
  upg_outcome=
  { read -r upg_code upg_outcome <code; } 2>/dev/null
  [ -n "$upg_outcome" ]
}

# upg_alive ID PID
# Process ids are reused, so the keeper's command line must also name the job.
upg_alive() {
  if [ -r /proc/self/cmdline ]; then
    upg_words=$(tr '\0' ' ' <"/proc/$2/cmdline")
  else
    upg_words=$(ps -ww -p "$2" -o args=)
  fi 2>/dev/null
  case $upg_words in
    *"upg-job $1 "*) return 0 ;;
  esac
  return 1
}
