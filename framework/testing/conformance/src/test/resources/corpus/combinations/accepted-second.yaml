do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: second
    namespace: corpus
  spec:
    any:
      b: xy
      a: 1
    one:
      kind: Y
      y: 1
    nested: {}
    ios: 50%
    iosPlain: -1
answer:
  code: 201
  object:
    apiVersion: logic.corpus.example/v1
    kind: Combination
    metadata:
      generation: 1
      name: second
      namespace: corpus
    spec:
      any:
        a: 1
        b: xy
      ios: 50%
      iosPlain: -1
      nested: {}
      one:
        kind: Y
        y: 1
