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
      options: --privileged --cgroupns=host --init --volume /tmp --volume /lib/modules:/lib/modules:ro
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Load the kernel module that Services need
        run: apt-get update -qq && apt-get install -y -qq kmod && modprobe br_netfilter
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
