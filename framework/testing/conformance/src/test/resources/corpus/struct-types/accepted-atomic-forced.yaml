before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: atomic-forced
    namespace: corpus
  spec:
    atomicObj:
      a: '1'
    atomicMap:
      a: '1'
    atomicList:
    - k: '1'
    plainList:
    - x
do: apply
query: force=true
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: atomic-forced
    namespace: corpus
  spec:
    atomicObj:
      b: '2'
    atomicMap:
      b: '2'
    atomicList:
    - k: '2'
    plainList:
    - y
answer:
  code: 200
  object:
    apiVersion: apply.corpus.example/v1
    kind: Struct
    metadata:
      generation: 2
      name: atomic-forced
      namespace: corpus
    spec:
      atomicList:
      - k: '2'
      atomicMap:
        b: '2'
      atomicObj:
        b: '2'
      plainList:
      - y
