name: Nightly

on:
  schedule:
    - cron: 17 2 * * *
  workflow_dispatch:

permissions:
  contents: read

jobs:
  stages:
    uses: ./.github/workflows/ci.yml
    with:
      full: true

  simulation:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: >-
          ./mvnw -Dquick verify -pl framework/bom,framework/testing/operator-test -am -DexcludedGroups=none -Dtests.jit=
          -Dtest=GeneratedOperatorsTest,ReconcileModelTest -Dsurefire.failIfNoSpecifiedTests=false
          -Ddavit.lifecycles.time=1h -Ddavit.sequences=20000
