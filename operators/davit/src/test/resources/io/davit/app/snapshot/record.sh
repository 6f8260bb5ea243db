#!/bin/sh
# Records two snapshots of an etcd that holds what a kube-apiserver keeps there: before.db.gz and after.db.gz.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
objects=$here/../../../../../../../../../framework/server/kinds/src/test/resources/io/davit/kinds/protobuf
data=$(mktemp -d)
url=http://127.0.0.1:23790
export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=$url

etcd --data-dir "$data/etcd" --listen-client-urls $url --advertise-client-urls $url \
  --listen-peer-urls http://127.0.0.1:23800 --initial-advertise-peer-urls http://127.0.0.1:23800 \
  --initial-cluster default=http://127.0.0.1:23800 >"$data/log" 2>&1 &
server=$!
trap 'kill $server; wait $server || true; rm -rf "$data"' EXIT
etcdctl --dial-timeout=20s --command-timeout=20s get ready

protobuf() {
  jq -r .protobuf "$objects/$1.json" | base64 -d | etcdctl put "/registry/$2"
}

widget() {
  etcdctl put /registry/example.com/widgets/default/one \
    '{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"one","namespace":"default","uid":"1"},"spec":{"size":'"$1"'}}'
}

save() {
  etcdctl snapshot save "$data/$1"
  gzip -9nc "$data/$1" >"$here/$1.db.gz"
}

etcdctl put /registry/namespaces/default '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"default"}}'
etcdctl put /registry/apiextensions.k8s.io/customresourcedefinitions/widgets.example.com \
  '{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"widgets.example.com"},"spec":{"group":"example.com","scope":"Namespaced","names":{"plural":"widgets","singular":"widget","kind":"Widget","shortNames":["wg"]},"versions":[{"name":"v1","served":true,"storage":true}]}}'
etcdctl put /registry/secrets/default/locked 'k8s:enc:aesgcm:v1:key1:unreadable'
etcdctl put /registry/ranges/serviceips 'no object'
protobuf deployment-apps-v1-2 deployments/golden-hvmwhge/d
protobuf service-v1-1 services/specs/golden-suouojs/small
protobuf endpoints-v1-1 services/endpoints/golden-tiusulq/small
etcdctl put /registry/secrets/default/login \
  '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"login","namespace":"default"},"data":{"password":"c2VzYW1l"}}'
protobuf node-v1-2 minions/hijtvafm
widget 1
save before

etcdctl del /registry/services/endpoints/golden-tiusulq/small
protobuf configmap-v1-1 configmaps/golden-yysnsoe/small
widget 2
save after
