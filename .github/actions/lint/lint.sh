#!/bin/sh
# Runs `upg lint`, and optionally `upg fmt --check`, with a package or the upg in this repository. Inputs arrive as environment variables,
# so they are never parsed as commands. Exits with upg's highest status: 1 for findings, 2 for invalid inputs.
set -u

upg=$(CDPATH='' cd -- "$(dirname -- "$0")/../../.." && pwd)/upg
worst=0
note() { [ "$1" -le "$worst" ] || worst=$1; }
refuse() { echo "::error::upg: $1"; exit 2; }

case ${UPG_FMT:-false} in
  true | false) ;;
  *) refuse "the input fmt must be true or false, not '$UPG_FMT'" ;;
esac

# .gitlab/upg-lint.yml has the same steps, because a GitLab job can't include a script.
if [ -n "${UPG_PACKAGE_URL:-}${UPG_PACKAGE_SHA256:-}" ]; then
  if [ -z "${UPG_PACKAGE_URL:-}" ] || [ -z "${UPG_PACKAGE_SHA256:-}" ]; then refuse "set both package-url and package-sha256, or neither"; fi
  package=$(mktemp -d "${RUNNER_TEMP:-/tmp}/upg.XXXXXX") || exit 2
  trap 'rm -rf "$package"' EXIT
  curl --fail --silent --show-error --location --retry 3 --max-time 300 --output "$package/archive" --url "$UPG_PACKAGE_URL" ||
    refuse "can't download the package; check package-url"
  if command -v sha256sum > /dev/null; then sum=$(sha256sum < "$package/archive"); else sum=$(shasum -a 256 < "$package/archive"); fi
  [ "${sum%% *}" = "$(printf %s "$UPG_PACKAGE_SHA256" | tr A-F a-f)" ] ||
    refuse "the download's SHA-256 is ${sum%% *}, not $UPG_PACKAGE_SHA256; compare package-url and package-sha256 with the release's SHA256SUMS"
  upg=$package/bin/upg
  { tar -xzf "$package/archive" -C "$package" --strip-components 1 && "$upg" version >&2; } ||
    refuse "the package doesn't run here; set package-url to upg's .tar.gz for this platform"
fi

# Fetch the shared modules that each project pins. If that fails, lint reports the files that need them.
upg=$(CDPATH='' cd -- "$(dirname -- "$upg")" && pwd)/upg
find . -name '.?*' -type d -prune -o -name .upg.lock -print | while IFS= read -r lock; do
  (cd "${lock%/*}" && "$upg" fetch --locked >&2 < /dev/null) || echo "::warning::upg: can't fetch the modules in $lock"
done

# One argument per line, then the files. Globs are expanded by upg, not by the shell.
set -f
set --
while IFS= read -r line; do
  [ -z "$line" ] || set -- "$@" "$line"
done << END
${UPG_ARGUMENTS:-}
END
[ -z "${UPG_PROFILE:-}" ] || set -- "$@" --profile "$UPG_PROFILE"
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
