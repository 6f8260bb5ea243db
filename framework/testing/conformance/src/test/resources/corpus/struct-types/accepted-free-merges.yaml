before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: free-merges
    namespace: corpus
  spec:
    free:
      a: 1
      b:
        c: 1
      l:
      - 1
do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: free-merges
    namespace: corpus
  spec:
    free:
      d: 2
      b:
        e: 3
answer:
  code: 200
  object:
    apiVersion: apply.corpus.example/v1
    kind: Struct
    metadata:
      generation: 2
      name: free-merges
      namespace: corpus
    spec:
      free:
        a: 1
        b:
          c: 1
          e: 3
        d: 2
        l:
        - 1
