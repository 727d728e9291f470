#!/bin/sh
# Runs `upg lint`, and optionally `upg fmt --check`, with the upg in this repository. Inputs arrive as environment variables,
# so they are never parsed as commands. Exits with upg's highest status: 1 for findings, 2 for invalid inputs.
set -u

upg=$(CDPATH='' cd -- "$(dirname -- "$0")/../../.." && pwd)/upg
worst=0
note() { [ "$1" -le "$worst" ] || worst=$1; }

case ${UPG_FMT:-false} in
  true | false) ;;
  *) echo "::error::upg: the input fmt must be true or false, not '$UPG_FMT'"; exit 2 ;;
esac

# One argument per line, then the files. Globs are expanded by upg, not by the shell.
set -f
set --
while IFS= read -r line; do
  [ -z "$line" ] || set -- "$@" "$line"
done << END
${UPG_ARGUMENTS:-}
END
arguments=$#
[ -z "${UPG_CHANGED_SINCE:-}" ] || set -- "$@" --changed-since "$UPG_CHANGED_SINCE"
set -- "$@" --
for file in ${UPG_FILES:-.}; do set -- "$@" "$file"; done

"$upg" lint --format github "$@"
note $?
if [ -n "${UPG_SARIF:-}" ] && [ "$worst" -le 1 ]; then
  "$upg" lint --format sarif "$@" > "$UPG_SARIF"
  note $?
fi
if [ "${UPG_FMT:-false}" = true ] && [ "$worst" -le 1 ]; then
  # The extra arguments apply only to lint.
  shift "$arguments"
  "$upg" fmt --check "$@" || {
    note $?
    echo "::error::upg: some files are not formatted; run \`upg fmt\` on the files listed in the log"
  }
fi
exit "$worst"
