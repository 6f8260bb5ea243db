#!/bin/sh
# Runs the pinned Maven version on JDK 25. The distribution is downloaded once into ~/.m2/wrapper, using the Maven on the PATH
# or the Maven repository in MVNW_REPOURL. The standard wrapper uses a fixed URL, which a machine behind a mirror cannot reach.
set -eu

here=$(cd "$(dirname "$0")" && pwd)
. "$here/.mvn/find-jdk.sh"
find_jdk25 || exit 1

property() { sed -n "s/^$1=//p" "$here/.mvn/wrapper/maven-wrapper.properties"; }

sha256() { if command -v sha256sum >/dev/null 2>&1; then sha256sum; else shasum -a 256; fi | cut -d ' ' -f 1; }

version=$(property version)
checksum=$(property distributionSha256Sum)
# wrapper/dists belongs to the standard Maven Wrapper.
installations=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/davit
home=$installations/apache-maven-$version

install_maven() (
  mkdir -p "$installations"
  work=$(mktemp -d "$(cd "$installations" && pwd)/download.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  if [ -n "${MVNW_REPOURL:-}" ]; then
    curl -fsSL -o "$work/maven.tar.gz" \
      "$MVNW_REPOURL/org/apache/maven/apache-maven/$version/apache-maven-$version-bin.tar.gz"
  elif command -v mvn >/dev/null 2>&1; then
    # Otherwise Maven would use the .mvn directory of a project that contains this one.
    mkdir "$work/.mvn"
    echo "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC" >"$work/.mvn/jvm.config"
    (cd "$work" && mvn -q -B -ntp org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
      -Dartifact="org.apache.maven:apache-maven:$version:tar.gz:bin" -DoutputDirectory="$work" -Dmdep.stripVersion=true) >&2
    mv "$work"/apache-maven-bin.tar.gz "$work/maven.tar.gz"
  else
    echo "./mvnw needs any Maven on the PATH, or MVNW_REPOURL set to a Maven repository, to fetch Maven $version once." >&2
    exit 1
  fi
  actual=$(sha256 <"$work/maven.tar.gz")
  if [ "$actual" != "$checksum" ]; then
    echo "The download of Maven $version has the SHA-256 checksum $actual, not $checksum." >&2
    echo "Check your mirror, and delete org/apache/maven/apache-maven/$version from your local repository." >&2
    exit 1
  fi
  tar -xzf "$work/maven.tar.gz" -C "$work"
  # The rename is atomic, and fails if a concurrent build was first.
  mv "$work/apache-maven-$version" "$installations" 2>/dev/null || [ -x "$home/bin/mvn" ] || {
    echo "Cannot install Maven: delete $home, and try again." >&2
    exit 1
  }
)

[ -x "$home/bin/mvn" ] || install_maven

MAVEN_PROJECTBASEDIR=$here exec "$home/bin/mvn" "$@"
