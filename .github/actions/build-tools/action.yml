name: upg build tools
description: Installs a JDK, Maven and micromamba in a Debian container, for upg's own CI. The build installs the rest.
runs:
  using: composite
  steps:
    - shell: sh
      run: apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends ca-certificates curl git maven
    - uses: actions/setup-java@v4
      with:
        distribution: temurin
        java-version: 25
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
