name: upg lint
description: Lints upg playbooks, annotates the pull request, and fails on errors.
inputs:
  files:
    description: Files, directories and globs, separated by spaces or newlines.
    default: .
  changed-since:
    description: Lint only files changed since this revision, and the files that use them. The revision must be fetched.
    default: ""
  profile:
    description: The rule set. `production` fails on what can cause an outage or lose data. Leave empty for that of .upg-lint.yml, or `standard`.
    default: ""
  arguments:
    description: Extra arguments for `upg lint`, one per line.
    default: ""
  fmt:
    description: Whether to check formatting too (true or false).
    default: "false"
  sarif:
    description: Where to write a SARIF report for github/codeql-action/upload-sarif. Leave empty for no report.
    default: ""
  package-url:
    description: The URL of a upg package (.tar.gz). Leave empty to build upg from source.
    default: ""
  package-sha256:
    description: The package's checksum, from SHA256SUMS. Required with package-url.
    default: ""
runs:
  using: composite
  steps:
    - name: upg lint
      shell: sh
      run: '"$GITHUB_ACTION_PATH/lint.sh"'
      env:
        UPG_FILES: ${{ inputs.files }}
        UPG_CHANGED_SINCE: ${{ inputs.changed-since }}
        UPG_PROFILE: ${{ inputs.profile }}
        UPG_ARGUMENTS: ${{ inputs.arguments }}
        UPG_FMT: ${{ inputs.fmt }}
        UPG_SARIF: ${{ inputs.sarif }}
        UPG_PACKAGE_URL: ${{ inputs.package-url }}
        UPG_PACKAGE_SHA256: ${{ inputs.package-sha256 }}
