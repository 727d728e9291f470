# Arguments: SIGNAL PID...
# Errors are ignored, because the process table shows what is still running.
kill -s "$@" 2>/dev/null
. ./processes.sh
