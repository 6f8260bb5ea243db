#!/bin/sh
# Surefire runs this script instead of java, with the class path in CLASSPATH.
# It uses the CDS archive in the parent directory, or records the classes for one.
set -eu
here=${0%/bin/java}
java=$(cat "$here/java-home")/bin/java

entries() { printf '%s\n' "${CLASSPATH:-}" | tr : '\n'; }

# Failsafe and tests on the module path do not use CLASSPATH.
archived=$(entries | grep -Fxf "$here/jars") || exec "$java" "$@"

# The JVM uses an archive only if its JARs come first.
CLASSPATH=$({ printf '%s\n' "$archived"; entries | grep -vFxf "$here/jars"; } | paste -sd : -)

if [ -f "$here/classes.jsa" ]; then
  # Mapping it at its default address saves relocating it.
  # With options that the archive does not support, such as a debugger's, the JVM only starts more slowly.
  exec "$java" -XX:SharedArchiveFile="$here/classes.jsa" -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 \
    -Xlog:all=off '-Xlog:all=warning,cds*=off,aot*=off' "$@"
fi
exec "$java" -XX:DumpLoadedClassList="$here/$$.classlist" "$@"
