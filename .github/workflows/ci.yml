name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      full:
        description: Runs all stages.
        type: boolean

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    container:
      image: golang:1-bookworm
      # The tests start Kubernetes nodes, whose files cannot be on the container's overlay file system.
      options: --privileged --cgroupns=host --init --volume /tmp
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: .ci/run ${{ inputs.full && '--full' || '' }}
      - uses: actions/upload-artifact@v4
        with:
          name: jar
          path: operators/distribution/target/dist/davit-*.jar
          if-no-files-found: error
          retention-days: 1
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: target/ci-reports

  author:
    needs: test
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, macos-latest, windows-latest]
        tool: [maven, gradle]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          sparse-checkout: .ci
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@v5
        with:
          name: jar
      - run: .ci/author davit-*.jar ${{ matrix.tool }}
        shell: bash
