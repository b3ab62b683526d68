# Runs the lanes of scripts/checks/table.py side by side, and keeps the site and the packages that they build.
# The job `containers` uses Docker and an ARM machine, which the lanes do not need.
# For a tag, it attaches the packages to a draft of a release.
name: Build

on:
  push:
    branches: [main]
    tags: ['v*']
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
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        lane: [lint, verify, quick, clients, browsers, system, faults, packages]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The test of the upgrade builds the previous release.
          fetch-depth: 0
      - name: Compare the tag with the version
        if: github.ref_type == 'tag'
        run: |
          version=$(scripts/version)
          if [[ $GITHUB_REF_NAME != "v$version" || $version == *-SNAPSHOT ]]; then
            echo "The tag is '$GITHUB_REF_NAME', and the version '$version'. Run scripts/version X.Y.Z, and tag vX.Y.Z." >&2
            exit 1
          fi
      - uses: ./.github/actions/tools
      - run: scripts/lane ${{ matrix.lane }}
        if: ${{ !contains('faults packages', matrix.lane) }}
      - name: Run the lane as root, who can create disks and test hosts
        if: ${{ contains('faults packages', matrix.lane) }}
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

  containers:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The test of the packages takes the libraries of the releases from git.
          fetch-depth: 0
      - uses: ./.github/actions/tools
      - run: scripts/release --unchecked
      - run: scripts/docker-test
      # On x86-64, the lanes run the tests of the next two steps.
      - name: Test the packages, except the extension, which has no native code
        if: runner.arch == 'ARM64'
        run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          sudo --preserve-env env "PATH=$PATH" scripts/package-test target/release \
            licences scan jar tarball authorities debian image container deploy kubernetes maven python typescript java vertx
      - name: Test the sandbox, whose system calls depend on the processor
        if: runner.arch == 'ARM64'
        run: sudo --preserve-env env "PATH=$PATH" scripts/test runtime/core/src/main/java/io/distric/task/isolation -Dtest.excluded=long
      - uses: actions/upload-artifact@v6
        if: runner.arch == 'ARM64'
        with:
          name: packages-arm
          retention-days: 14
          path: target/release
          if-no-files-found: error

  release:
    if: github.ref_type == 'tag'
    needs: [lane, containers]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v6
        with:
          pattern: lane-*
          merge-multiple: true
          path: /tmp/cache/distric/check
      - uses: actions/download-artifact@v6
        with:
          name: packages
          path: target/release
      - name: Check the results of all lanes, and put them beside the tested packages
        run: scripts/release
      - name: Attach the packages to the tag
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" target/release/* --draft --verify-tag --title "DistriC ${GITHUB_REF_NAME#v}" \
            --notes "See [the changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
