name: upg build tools
description: Installs a JDK, Maven, Node.js and micromamba in a Debian container, for upg's own CI. The build installs the rest.
runs:
  using: composite
  steps:
    # Node.js needs libatomic1.
    - shell: sh
      run: apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends ca-certificates curl git libatomic1
    - uses: ./.github/actions/java
    - uses: actions/setup-node@v4
      with:
        node-version: 26
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
