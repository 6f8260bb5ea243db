# Each application has three layers below $layers/NAME, ordered from least to most frequently changed: libraries, application, cache.

# Davit's own jars go into the second layer, and the cache into the third.
split() {
  local whole=$1 name=$2 layer
  for layer in libraries application cache; do
    mkdir -p "$layers/$name/$layer/$home/lib"
  done
  [ ! -f "$whole/davit.aot" ] || mv "$whole/davit.aot" "$layers/$name/cache/$home/"
  mv "$whole"/lib/davit-* "$layers/$name/application/$home/lib/"
  mv "$whole"/lib/* "$layers/$name/libraries/$home/lib/"
  rmdir "$whole/lib" "$layers/$name/cache/$home/lib"
  mv "$whole"/* "$layers/$name/application/$home/"
  rmdir "$whole"
  cp "$checkout/LICENSE" "$checkout/NOTICE" "$layers/$name/application/$home/"
  stamp "$layers/$name"
}

# Runs the application once with these flags and arguments, to train its AOT cache.
# Cached adapters are machine code for this CPU, which would crash the JVM on one with fewer features.
train() {
  local whole=$1 log=$1.log
  shift
  stamp "$whole"
  "$java" -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining -XX:-AOTAdapterCaching -XX:AOTCacheOutput="$whole/davit.aot" "$@" >"$log" 2>&1 ||
    { grep -v '\[warning *\]\[aot' "$log" | tail -n 30 >&2; return 1; }
}

make_davit() {
  local whole=$layers/davit.whole built=$checkout/operators/davit
  mkdir -p "$whole"
  cp -r "$built/target/davit/davit.jar" "$built/target/davit/lib" "$built/src/main/jvm.options" "$whole/"
  "$java" -cp "$whole/davit.jar" io.davit.app.jvm.CacheableJars "$whole/lib"
  # RocksDB bundles native libraries for a dozen platforms. Only this platform's is kept, unpacked next to the jar.
  "$java" -cp "$whole/davit.jar" io.davit.app.jvm.NativeLibraries "$whole/lib" "$whole/native"
  [ "$AOT" = false ] || train "$whole" "@$whole/jvm.options" -Djava.library.path="$whole/native" -jar "$whole/davit.jar" train
  split "$whole" davit
  install -D "$sources/sh/davit" "$layers/davit/application/usr/bin/davit"
}

# A local cluster for the operators' training runs, so that they contact no other. It stops when this script exits.
start_cluster() {
  [ -z "${cluster:-}" ] || return 0
  "$java" -XX:TieredStopAtLevel=1 -jar "$checkout/operators/davit/target/davit/davit.jar" up --in-memory --port 0 --nodes 0 --backup-dir none \
    --controllers namespace-controller --kubeconfig "$layers/kubeconfig" >"$layers/cluster.log" 2>&1 &
  cluster=$!
  trap 'kill "$cluster"' EXIT
  until grep -q '^export KUBECONFIG' "$layers/cluster.log"; do
    kill -0 "$cluster" || { cat "$layers/cluster.log" >&2; return 1; }
    sleep 0.2
  done
}

make_operator() {
  local name=$1 built=$checkout/$2/target whole=$layers/$1.whole
  "$java" -XX:TieredStopAtLevel=1 -Djarmode=tools -jar "$built/$name-$VERSION-application.jar" extract --destination "$whole" --application-filename davit.jar
  "$java" -cp "$checkout/operators/davit/target/davit/davit.jar" io.davit.app.jvm.CacheableJars "$whole/lib"
  cp "$sources/operator.options" "$whole/jvm.options"
  if [ "$AOT" != false ]; then
    KUBECONFIG=$layers/kubeconfig train "$whole" "@$whole/jvm.options" -Dspring.context.exit=onRefresh -jar "$whole/davit.jar"
  fi
  split "$whole" "$name"
  cp "$built/bom.json" "$dist/$name-$VERSION.cdx.json"
}
