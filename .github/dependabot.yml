version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    groups:
      patches:
        update-types: [patch]
        # These also need new checksums in the console's libraries.lock.
        exclude-patterns: ["org.webjars.npm:*", "org.mvnpm:*"]
    ignore:
      # Their types are part of Davit's public API.
      - dependency-name: "io.fabric8:*"
        update-types: ["version-update:semver-major"]
      - dependency-name: "io.javaoperatorsdk:*"
        update-types: ["version-update:semver-major"]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule: {interval: monthly}
  - package-ecosystem: npm
    directory: /src-docs/site
    schedule: {interval: monthly}
  - package-ecosystem: pip
    directory: /src-docs/site
    schedule: {interval: monthly}
  - package-ecosystem: gomod
    directories: [/operators/davit/src/test/go/envtest, /operators/e2e/src/test/go/web-pages]
    schedule: {interval: monthly}
