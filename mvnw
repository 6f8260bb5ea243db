#!/bin/sh
# Runs the pinned Maven version on JDK 25. The distribution is downloaded once into ~/.m2/wrapper, using the Maven on the PATH
# or the Maven repository in MVNW_REPOURL.
set -eu

here=$(cd "$(dirname "$0")" && pwd)
. "$here/.mvn/find-jdk.sh"
find_jdk25 || exit 1

version=$(sed -n 's/^version=//p' "$here/.mvn/wrapper/maven-wrapper.properties")
home=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/dists/apache-maven-$version

if [ ! -x "$home/bin/mvn" ]; then
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  if [ -n "${MVNW_REPOURL:-}" ]; then
    curl -fsSL -o "$work/maven.tar.gz" \
      "$MVNW_REPOURL/org/apache/maven/apache-maven/$version/apache-maven-$version-bin.tar.gz"
  elif command -v mvn >/dev/null 2>&1; then
    (cd "$work" && mvn -q -B -ntp org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy \
      -Dartifact="org.apache.maven:apache-maven:$version:tar.gz:bin" -DoutputDirectory="$work" -Dmdep.stripVersion=true) >&2
    mv "$work"/apache-maven-bin.tar.gz "$work/maven.tar.gz"
  else
    echo "./mvnw needs any Maven on the PATH, or MVNW_REPOURL set to a Maven repository, to fetch Maven $version once." >&2
    exit 1
  fi
  tar -xzf "$work/maven.tar.gz" -C "$work"
  mkdir -p "$(dirname "$home")"
  rm -rf "$home"
  mv "$work/apache-maven-$version" "$home"
fi

MAVEN_PROJECTBASEDIR=$here exec "$home/bin/mvn" "$@"
