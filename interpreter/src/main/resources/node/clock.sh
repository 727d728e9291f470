# Sets upg_uptime to the time since boot in hundredths of a second. Fails without Linux's /proc.
upg_read_uptime() {
  upg_uptime=
  [ -r /proc/uptime ] && read -r upg_uptime </proc/uptime
  upg_uptime=${upg_uptime% *}
  case $upg_uptime in
    [1-9]*.??) upg_uptime=${upg_uptime%.*}${upg_uptime#*.} ;;
    *) return 1 ;;
  esac
}

# Sets upg_now to the time in seconds. On Linux only the first call runs `date`; later ones add the uptime since then.
upg_read_clock() {
  [ -n "$upg_first_time" ] || upg_now=$(date +%s) || return
  upg_read_uptime || return 0
  if [ -z "$upg_first_time" ]; then
    upg_first_time=$upg_now
    upg_first_uptime=$upg_uptime
  fi
  upg_now=$((upg_first_time + (upg_uptime - upg_first_uptime + 99) / 100))
}

upg_first_time=
