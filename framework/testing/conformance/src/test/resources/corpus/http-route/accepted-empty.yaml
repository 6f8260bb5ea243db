about: A default of a list of objects is defaulted no further.
do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: empty
    namespace: corpus
  spec: {}
answer:
  code: 201
  object:
    apiVersion: mesh.corpus.example/v1
    kind: HTTPRoute
    metadata:
      generation: 1
      name: empty
      namespace: corpus
    spec:
      rules:
      - matches:
        - path:
            type: PathPrefix
            value: /
