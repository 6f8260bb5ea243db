do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: extras-of-all-kinds
    namespace: corpus
  spec:
    captain: Ahab
    extras:
      a:
        b: 1
      c:
        d: null
    maxUnavailable: 3
answer:
  code: 201
  warnings:
  - unknown field "spec.extras.a.b"
  - unknown field "spec.extras.c.d"
  object:
    apiVersion: generated.corpus.example/v1
    kind: Fleet
    metadata:
      generation: 1
      name: extras-of-all-kinds
      namespace: corpus
    spec:
      captain: Ahab
      engine: DIESEL
      extras:
        a: {}
        c: {}
      maxShips: 10
      maxUnavailable: 3
      minShips: 1
      ships: 1
