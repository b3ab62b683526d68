# Runs the four lanes side by side, and builds the site and the packages. CONTRIBUTING.md describes the lanes.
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

jobs:
  lane:
    runs-on: ubuntu-24.04
    timeout-minutes: 80
    strategy:
      fail-fast: false
      matrix:
        lane: [quick, clients, system, faults]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: scripts/lane ${{ matrix.lane }}
        if: matrix.lane != 'faults'
      - name: Run the lane faults as root, who can create the test hosts
        run: sudo --preserve-env env "PATH=$PATH" scripts/lane faults
        if: matrix.lane == 'faults'
      - name: Keep the log, the times and the reports of the tests
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: lane-${{ matrix.lane }}
          retention-days: 14
          path: |
            target/lanes
            **/target/*-reports

  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: '20'
      - run: scripts/site
      - uses: actions/upload-artifact@v6
        with:
          name: site
          path: target/site
          include-hidden-files: true
          if-no-files-found: error

  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - name: Allow user namespaces, in which bubblewrap runs the container image
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: scripts/release
      - run: scripts/package-test
      - uses: actions/upload-artifact@v6
        with:
          name: packages
          retention-days: 14
          path: target/release
          if-no-files-found: error
