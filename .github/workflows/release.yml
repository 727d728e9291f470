# Builds the packages of a tag such as v0.2.0, and attaches them to a draft release. See "Releasing" in CONTRIBUTING.md.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: write

jobs:
  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      - name: Check that the tag names the version
        run: test "$(./upg version)" = "upg ${GITHUB_REF_NAME#v}"
      - run: .package/build "$RUNNER_TEMP/packages"
      - name: Try the Debian package
        working-directory: ${{ runner.temp }}
        run: sudo dpkg -i packages/*.deb && upg run pegasus/upgrade --practice
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md." "$RUNNER_TEMP"/packages/*
        env:
          GH_TOKEN: ${{ github.token }}
