name: Set up the build
description: Installs what .ci/install expects in a Debian 12 container with Go.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-node@v5
      with:
        node-version: 26
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    # The checkout belongs to the runner's user, and the scripts run as root.
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    # In a container, HOME is /github/home, but Java takes the home directory from /etc/passwd.
    - run: mkdir -p "$HOME/.m2" && ln -sT "$HOME/.m2" ~root/.m2
      shell: bash
