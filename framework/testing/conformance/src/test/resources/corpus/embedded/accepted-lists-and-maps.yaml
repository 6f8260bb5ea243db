do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: lists-and-maps
  spec:
    list:
    - apiVersion: v1
      kind: ConfigMap
      metadata:
        name: a
    - apiVersion: v1
      kind: Y
      metadata:
        name: a
    map:
      a:
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: a
      b:
        apiVersion: v1
        kind: ConfigMap
        metadata: {}
    manifests:
    - a: 1
    - {}
answer:
  code: 201
  object:
    apiVersion: templates.corpus.example/v1
    kind: Bundle
    metadata:
      generation: 1
      name: lists-and-maps
    spec:
      def_:
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: x
      list:
      - apiVersion: v1
        kind: ConfigMap
        metadata:
          name: a
      - apiVersion: v1
        kind: Y
        metadata:
          name: a
      manifests:
      - a: 1
      - {}
      map:
        a:
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: a
        b:
          apiVersion: v1
          kind: ConfigMap
          metadata: {}
