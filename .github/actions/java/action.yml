name: upg's JDK and Maven
description: Installs the JDK and the Maven that build upg. Debian's Maven is too old.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v4
      with:
        distribution: temurin
        java-version: 25
    - shell: sh
      env:
        VERSION: 3.10.3
        SHA512: 7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
      run: |
        cd "$RUNNER_TEMP"
        curl --fail --silent --show-error --location --output maven.tar.gz \
          "https://archive.apache.org/dist/maven/maven-3/$VERSION/binaries/apache-maven-$VERSION-bin.tar.gz"
        echo "$SHA512  maven.tar.gz" | sha512sum --check --quiet
        tar -xzf maven.tar.gz
        echo "$PWD/apache-maven-$VERSION/bin" >> "$GITHUB_PATH"
