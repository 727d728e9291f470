#!/bin/sh
# The tools of a Pegasus installation, on a host of a practice cluster.
#
# `shell` is Pegasus' own. `start` and `stop` are the wrapper of this site: Pegasus has such commands for a onebox only
# (start_onebox_instance and its like) and leaves real servers to the tools of the site.

case $0 in
./run.sh) tools=$PWD ;;
*/*) tools=$(cd "${0%/*}" && pwd) ;;
*) tools=$(pwd) ;;
esac
practice=$tools
while [ -n "$practice" ] && [ ! -d "$practice/.practice" ]; do
  practice=${practice%/*}
done
if [ -z "$practice" ]; then
  echo "ERROR: $tools isn't inside a host of a practice cluster" >&2
  exit 1
fi
host=$practice
practice=$practice/.practice
read -r name role <"$practice/name"

usage() {
  echo "Usage: run.sh <command> [<args>]"
  echo
  echo "   shell [-m|--cluster <meta server list>]    run the admin shell"
  echo "   start <meta|replica|collector>             start the server of this host"
  echo "   stop <meta|replica|collector>              stop it and wait until it is gone"
}

run_shell() {
  metas=127.0.0.1:34601,127.0.0.1:34602,127.0.0.1:34603
  while [ $# -gt 0 ]; do
    case $1 in
    -m | --cluster)
      metas=$2
      [ $# -gt 1 ] && shift
      ;;
    *)
      echo "ERROR: unknown option \"$1\""
      echo
      usage
      exit 1
      ;;
    esac
    shift
  done
  # As the real script, this one removes its file only after a shell that has ended well.
  : >"$tools/config-shell.ini.$$"
  # The tools of 2.5.0 have the shell in bin/pegasus_shell, but look for it where it was built.
  if [ -d "$tools/bin/pegasus_shell" ] && [ ! -d "$tools/build/latest/output/bin/pegasus_shell" ]; then
    echo "./run.sh: line 1687: ./pegasus_shell: No such file or directory" >&2
    exit 127
  fi
  # The real shell responds to each line. The model saves processes: it responds at the end of the input, and after each `version`.
  starts=true lines=
  while IFS= read -r line || [ -n "$line" ]; do
    lines="$lines$line
"
    [ "$line" != exit ] || break
    if [ "$line" = version ]; then
      sh "$0" respond "$metas" $starts false "$lines" </dev/null || exit
      starts=false lines=
    fi
  done
  if [ "$starts$lines" = false ]; then
    echo "dsn exit with code 0"
  else
    sh "$0" respond "$metas" $starts true "$lines" </dev/null || exit
  fi
  exec rm -f "$tools/config-shell.ini.$$"
}

# respond METAS STARTS EXITS LINES: a request belongs to its process, so each needs one of its own.
respond() {
  read -r version commit <"$tools/VERSION"
  . "$practice/ask.sh"
  begin_command
  printf %s "$4" >"$request/in"
  ring shell "$version" "$commit" "$tools/config-shell.ini.$$" "$PWD" "$1" "$2" "$3"
  answer
}

# The model writes and removes server.pid.
running() {
  [ -f "$practice/server.pid" ] && read -r pid 2>/dev/null <"$practice/server.pid"
}

check_role() {
  if [ "$1" != "$role" ]; then
    echo "ERROR: this host has a $role server, no \"$1\""
    exit 1
  fi
}

start_server() {
  if running; then
    echo "INFO: $role@$name already running"
    exit 1
  fi
  cd "$tools/bin" || exit 1
  detach=
  command -v setsid >/dev/null 2>&1 && detach=setsid
  nohup $detach "$tools/bin/pegasus_server" config.ini -app_list "$role" </dev/null >>"$host/$role.log" 2>&1 &
  pid=$!
  # A `stop` that follows must find it.
  tries=0
  while [ ! -f "$practice/server.pid" ] && kill -0 "$pid" 2>/dev/null && [ $tries -lt 250 ]; do
    sleep 0.02
    tries=$((tries + 1))
  done
  echo "INFO: $role@$name started"
}

stop_server() {
  if ! running; then
    echo "INFO: $role@$name is not running"
    exit 1
  fi
  kill -TERM "$pid"
  tries=0
  while running; do
    if [ $tries -gt 500 ]; then
      echo "ERROR: $role@$name doesn't end"
      exit 1
    fi
    sleep 0.02
    tries=$((tries + 1))
  done
  echo "INFO: $role@$name stopped"
}

case $1 in
shell)
  shift
  run_shell "$@"
  ;;
respond)
  shift
  respond "$@"
  ;;
start)
  check_role "$2"
  start_server
  ;;
stop)
  check_role "$2"
  stop_server
  ;;
"" | help | -h | --help)
  usage
  ;;
*)
  echo "ERROR: unknown command $1"
  echo
  usage
  exit 1
  ;;
esac
