# Runs the lanes of scripts/checks/table.py side by side, and keeps the site and the packages that they build.
name: Build

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  LANG: C.UTF-8
  XDG_CACHE_HOME: /tmp/cache

jobs:
  lane:
    runs-on: ubuntu-24.04
    timeout-minutes: 80
    strategy:
      fail-fast: false
      matrix:
        lane: [lint, quick, clients, system, faults, packages, finds]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The test of the upgrade builds the previous release.
          fetch-depth: 0
      - uses: ./.github/actions/tools
      - run: scripts/lane ${{ matrix.lane }}
        if: ${{ !contains('faults packages finds', matrix.lane) }}
      - name: Run the lane as root, who can create disks and test hosts
        if: ${{ contains('faults packages finds', matrix.lane) }}
        run: |
          # bubblewrap runs the container image in a user namespace.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          sudo --preserve-env env "PATH=$PATH" scripts/lane ${{ matrix.lane }}
      - name: Keep the logs, the times and the reports of failed tests
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: lane-${{ matrix.lane }}
          retention-days: 14
          path: /tmp/cache/distric/check
      - uses: actions/upload-artifact@v6
        if: matrix.lane == 'lint'
        with:
          name: site
          path: target/site
          include-hidden-files: true
          if-no-files-found: error
      - uses: actions/upload-artifact@v6
        if: matrix.lane == 'packages'
        with:
          name: packages
          retention-days: 14
          path: target/release
          if-no-files-found: error
