#!/bin/sh
# Records a small snapshot, and what etcdctl reads from the same server: ./record.sh ETCD NAME
set -eu
etcd=$1
name=$2
here=$(cd "$(dirname "$0")" && pwd)
data=$(mktemp -d)
url=http://127.0.0.1:23790
export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=$url

"$etcd" --data-dir "$data/etcd" --listen-client-urls $url --advertise-client-urls $url \
  --listen-peer-urls http://127.0.0.1:23800 --initial-advertise-peer-urls http://127.0.0.1:23800 \
  --initial-cluster default=http://127.0.0.1:23800 >"$data/log" 2>&1 &
server=$!
trap 'kill $server; wait $server || true; rm -rf "$data"' EXIT
etcdctl --dial-timeout=20s --command-timeout=20s get ready

for round in 1 2 3; do
  {
    echo
    for i in $(seq 1 100); do
      echo "put /registry/pods/default/pod-$i \"pod $i of round $round\""
    done
    printf '\n\n'
  } | etcdctl txn >/dev/null
done
etcdctl del --prefix /registry/pods/default/pod-9
etcdctl compact 4
etcdctl put /registry/large "$(head -c 20000 /dev/zero | tr '\0' x)"
lease=$(etcdctl lease grant 600 | cut -d ' ' -f 2)
etcdctl put --lease="$lease" /registry/leased soon
etcdctl put /registry/pods/default/pod-9 again

etcdctl snapshot save "$data/snapshot"
gzip -9nc "$data/snapshot" >"$here/$name.db.gz"
etcdctl get --prefix '' -w json >"$here/$name.json"
