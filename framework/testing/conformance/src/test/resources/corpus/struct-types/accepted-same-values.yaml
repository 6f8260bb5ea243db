before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: same-values
    namespace: corpus
  spec:
    atomicObj:
      a: '1'
    plainList:
    - x
do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: same-values
    namespace: corpus
  spec:
    atomicObj:
      a: '1'
    plainList:
    - x
answer:
  code: 200
  object:
    apiVersion: apply.corpus.example/v1
    kind: Struct
    metadata:
      generation: 1
      name: same-values
      namespace: corpus
    spec:
      atomicObj:
        a: '1'
      plainList:
      - x
