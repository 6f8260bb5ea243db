do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: metadata-types-are-tolerated
  spec:
    raw:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: a
        creationTimestamp: null
        generation: 3
        labels: null
answer:
  code: 201
  object:
    apiVersion: templates.corpus.example/v1
    kind: Bundle
    metadata:
      generation: 1
      name: metadata-types-are-tolerated
    spec:
      def_:
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: x
      raw:
        apiVersion: v1
        kind: ConfigMap
        metadata:
          generation: 3
          name: a
