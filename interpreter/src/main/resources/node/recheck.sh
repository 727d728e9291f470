# Runs after a new login shell, so that upg can tell whether the resident shell's environment is still current.
# The argument is the id of the next job. Creating its directory here saves start.sh a process.
. ./environment.sh

upg_print_environment
[ -z "${HOME-}" ] || exec mkdir -m 700 "$HOME/.upg/jobs/$1" 2>/dev/null
