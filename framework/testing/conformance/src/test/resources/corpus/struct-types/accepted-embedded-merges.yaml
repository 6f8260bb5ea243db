before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: embedded-merges
    namespace: corpus
  spec:
    embedded:
      apiVersion: v1
      kind: A
      metadata:
        name: x
        labels:
          a: b
      spec:
        x: 1
do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: embedded-merges
    namespace: corpus
  spec:
    embedded:
      metadata:
        labels:
          c: d
      spec:
        y: 2
answer:
  code: 200
  object:
    apiVersion: apply.corpus.example/v1
    kind: Struct
    metadata:
      generation: 2
      name: embedded-merges
      namespace: corpus
    spec:
      embedded:
        apiVersion: v1
        kind: A
        metadata:
          labels:
            a: b
            c: d
          name: x
        spec:
          x: 1
          y: 2
