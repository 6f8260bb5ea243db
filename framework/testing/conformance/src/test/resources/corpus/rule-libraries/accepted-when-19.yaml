do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: when-19
    namespace: corpus
  spec:
    when: '2026-01-01T00:00:00Z'
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: when-19
      namespace: corpus
    spec:
      when: '2026-01-01T00:00:00Z'
