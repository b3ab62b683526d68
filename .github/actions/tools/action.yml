name: Tools
description: Installs the JDK, Node.js and micromamba. The runner already has Maven, Chrome, a C compiler and make.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: '25'
        cache: maven
    - uses: actions/setup-node@v6
      with:
        node-version: '20'
    # With micromamba, the scripts config/tools/find-* install the other programs without root rights.
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    # find-promtool unpacks a package of Ubuntu, and needs current lists of packages for it.
    - run: sudo apt-get update -qq
      shell: bash
    # Only root can install the templates of Alertmanager.
    - run: sudo config/tools/find-alertmanager
      shell: bash
