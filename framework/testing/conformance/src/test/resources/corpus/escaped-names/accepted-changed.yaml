before:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: changed
    namespace: corpus
  spec: {}
do: json
version: v1
patch:
- op: add
  path: /spec/sla~1shed
  value: 4
- op: add
  path: /spec/dot.ted
  value: v
answer:
  code: 200
  object:
    apiVersion: rules5.corpus.example/v1
    kind: Escaped
    metadata:
      generation: 2
      name: changed
      namespace: corpus
    spec:
      dot.ted: v
      sla/shed: 4
