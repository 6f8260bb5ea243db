name: Release

on:
  push:
    tags: [v*]

permissions:
  contents: read

concurrency: release-${{ github.ref }}

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      full: true

  release:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container: golang:1.27-bookworm
    environment: release
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: .ci/install >>"$GITHUB_PATH"
      - run: .ci/release "$GITHUB_REF_NAME"
        env:
          RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}
          RELEASE_REGISTRY: ${{ vars.RELEASE_REGISTRY }}
          RELEASE_BASE_IMAGE: ${{ vars.RELEASE_BASE_IMAGE }}
          RELEASE_DOCKER_CONFIG: ${{ secrets.RELEASE_DOCKER_CONFIG }}
          RELEASE_CENTRAL_URL: ${{ vars.RELEASE_CENTRAL_URL }}
          RELEASE_CENTRAL_TOKEN: ${{ secrets.RELEASE_CENTRAL_TOKEN }}
          RELEASE_SIGNING_KEY: ${{ secrets.RELEASE_SIGNING_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: target/release/*/files
          if-no-files-found: error
