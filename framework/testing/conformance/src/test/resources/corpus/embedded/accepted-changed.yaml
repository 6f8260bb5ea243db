before:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: changed
  spec:
    raw:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: a
do: merge
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: changed
  spec:
    raw:
      kind: Other
      metadata:
        namespace: n
answer:
  code: 200
  object:
    apiVersion: templates.corpus.example/v1
    kind: Bundle
    metadata:
      generation: 2
      name: changed
    spec:
      def_:
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: x
      raw:
        apiVersion: v1
        kind: Other
        metadata:
          name: a
          namespace: n
