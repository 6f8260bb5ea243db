do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: raw
  spec:
    raw:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: a
      data:
        a: null
      spec:
        b:
        - null
answer:
  code: 201
  object:
    apiVersion: templates.corpus.example/v1
    kind: Bundle
    metadata:
      generation: 1
      name: raw
    spec:
      def_:
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: x
      raw:
        apiVersion: v1
        data:
          a: null
        kind: ConfigMap
        metadata:
          name: a
        spec:
          b:
          - null
