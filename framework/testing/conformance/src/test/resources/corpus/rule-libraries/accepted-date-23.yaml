do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: date-23
    namespace: corpus
  spec:
    date: '2026-11-23'
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: date-23
      namespace: corpus
    spec:
      date: '2026-11-23'
