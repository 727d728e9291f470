# The gate on pull requests and on main, and the sweep every night. See "Gate and sweep" in tests/README.md.
name: CI

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

env:
  # The container's own files are on an overlay, which can't hold another. This directory is the runner's.
  MACHINES_DIR: /github/home/machines

jobs:
  gate:
    if: github.event_name == 'pull_request' || github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      # The practice clusters take etcd and Patroni from Debian. The tests mount disks and create namespaces.
      image: debian:12
      options: --init --privileged
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/build-tools
      # Java and sshd take the home directory from /etc/passwd, and the runner sets another.
      - run: HOME=/root .ci/run

  sweep:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: debian:12
      options: --init --privileged
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/build-tools
      # The seed is the day's number, so a week reaches every job, and the disasters continue those of the week before.
      - run: HOME=/root .ci/sweep "$(($(date +%s) / 86400))" --all
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: sweep
          include-hidden-files: true
          path: |
            target/sweep/logs
            .upg/runs
