do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: when-20
    namespace: corpus
  spec:
    when: '2099-01-01T00:00:00+02:00'
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: when-20
      namespace: corpus
    spec:
      when: '2099-01-01T00:00:00+02:00'
