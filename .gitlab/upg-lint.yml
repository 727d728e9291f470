# A GitLab job that lints upg playbooks; see playbooks/docs/linting.md. Findings appear in the merge request, and errors fail the job.
# Set UPG_PACKAGE_URL and UPG_PACKAGE_SHA256 to use a package, and UPG_PROFILE to select the rules.
# They have no defaults here, which would hide top-level variables.
.upg-lint:
  image: maven:3.10-eclipse-temurin-25
  variables:
    UPG_REPOSITORY: "" # where to clone upg from, if there is no package
    UPG_REF: main # a branch or tag
    UPG_FILES: . # files and directories, separated by spaces
  script:
    - |
      refuse() { echo "upg: $1"; exit 2; }
      if [ -n "${UPG_PACKAGE_URL:-}${UPG_PACKAGE_SHA256:-}" ]; then
        [ -n "${UPG_PACKAGE_URL:-}" ] && [ -n "${UPG_PACKAGE_SHA256:-}" ] || refuse "set both UPG_PACKAGE_URL and UPG_PACKAGE_SHA256, or neither"
        [ -z "$UPG_REPOSITORY" ] || refuse "set UPG_PACKAGE_URL or UPG_REPOSITORY, not both"
        # Lint skips hidden directories, so it doesn't see the package's own playbooks.
        package=$(mktemp -d .upg-package.XXXXXX) || exit 2
        curl --fail --silent --show-error --location --retry 3 --max-time 300 --output "$package/archive" --url "$UPG_PACKAGE_URL" ||
          refuse "can't download the package; check UPG_PACKAGE_URL"
        sum=$(sha256sum < "$package/archive")
        [ "${sum%% *}" = "$(printf %s "$UPG_PACKAGE_SHA256" | tr A-F a-f)" ] ||
          refuse "the download's SHA-256 is ${sum%% *}, not $UPG_PACKAGE_SHA256; compare UPG_PACKAGE_URL and UPG_PACKAGE_SHA256 with the release's SHA256SUMS"
        upg=$package/bin/upg
        tar -xzf "$package/archive" -C "$package" --strip-components 1 && "$upg" version ||
          refuse "the package doesn't run here; set UPG_PACKAGE_URL to upg's .tar.gz for this platform"
      else
        upg=.upg-tool/upg
        test -d .upg-tool || git clone --quiet --depth 1 --branch "$UPG_REF" "$UPG_REPOSITORY" .upg-tool
      fi
    - |
      # Fetch the shared modules that each project pins. If that fails, lint reports the files that need them.
      top=$PWD
      find . -name '.?*' -type d -prune -o -name .upg.lock -print | while IFS= read -r lock; do
        (cd "${lock%/*}" && "$top/$upg" fetch --locked < /dev/null) || echo "upg: can't fetch the modules in $lock"
      done
    - set -- ${UPG_PROFILE:+--profile "$UPG_PROFILE"} $UPG_FILES
    - status=0
    - $upg lint --format gitlab "$@" > gl-code-quality-report.json || status=$?
    - $upg lint --format junit "$@" > upg-lint.xml || status=$?
    - $upg lint "$@" || status=$?
    - exit $status
  artifacts:
    when: always
    reports:
      codequality: gl-code-quality-report.json
      junit: upg-lint.xml
