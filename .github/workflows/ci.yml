name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      full:
        description: Runs all stages, side by side.
        type: boolean

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(inputs.full && '["lint", "verify", "upgrades", "e2e", "packages", "release", "etcd", "postgresql", "bench"]' || '["default"]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    container:
      image: golang:1.27-bookworm
      # The tests start Kubernetes nodes, whose files cannot be on the container's overlay file system.
      options: --privileged --cgroupns=host --init --volume /tmp --volume /lib/modules:/lib/modules:ro
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Cache Maven's downloads
        if: ${{ !inputs.full }}
        uses: actions/cache@v4
        with:
          path: |
            ~/.m2/repository
            ~/.m2/wrapper
          key: maven-${{ hashFiles('**/pom.xml', '.mvn/wrapper/*') }}
          restore-keys: maven-
      # A single stage would save an incomplete cache.
      - name: Restore Maven's downloads
        if: inputs.full
        uses: actions/cache/restore@v4
        with:
          path: |
            ~/.m2/repository
            ~/.m2/wrapper
          key: maven-${{ hashFiles('**/pom.xml', '.mvn/wrapper/*') }}
          restore-keys: maven-
      - name: Cache the programs of .ci/install
        uses: actions/cache@v4
        with:
          path: |
            ~/.cache/davit-ci/*
            !~/.cache/davit-ci/releases
          key: programs-${{ inputs.full && 'all' || 'main-jobs' }}-${{ hashFiles('.ci/install', 'operators/e2e/pom.xml') }}
      - name: Cache the build of the newest release
        if: ${{ !inputs.full }}
        uses: actions/cache@v4
        with:
          path: ~/.cache/davit-ci/releases
          key: release-${{ hashFiles('.ci/releases', '.ci/upgrades', '.ci/rolling-upgrade') }}
      - name: Load the kernel module that Services need
        run: apt-get update -qq && apt-get install -y -qq kmod && modprobe br_netfilter
      - run: .ci/run ${{ inputs.full && format('--full {0}', matrix.stage) || '' }}
      - uses: actions/upload-artifact@v4
        if: matrix.stage == 'default' || matrix.stage == 'verify'
        with:
          name: jar
          path: operators/distribution/target/dist/davit-*.jar
          if-no-files-found: error
          retention-days: 1
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports-${{ matrix.stage }}
          path: target/ci-reports

  k3s:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: sudo modprobe br_netfilter
      - run: >-
          ./mvnw -Dquick package -pl framework/bom,src-docs/samples -am -Ddavit.test.k3s=rancher/k3s:v1.35.1-k3s1
          -Dtest='SharedSecretsTest#copiesTheSecretToTheSelectedNamespaces' -Dsurefire.failIfNoSpecifiedTests=false
      - name: Check that the test was not skipped for lack of Docker
        run: grep -q '<testsuite .* tests="1" .*skipped="0"' src-docs/samples/target/surefire-reports/TEST-*SharedSecretsTest.xml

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
