do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: created-by-apply
    namespace: corpus
  spec:
    atomicObj:
      a: '1'
    setList:
    - a
    mapList:
    - k: x
      sub:
      - id: 1
    twoKeys:
    - p: 1
    free:
      a:
      - 1
answer:
  code: 201
  object:
    apiVersion: apply.corpus.example/v1
    kind: Struct
    metadata:
      generation: 1
      name: created-by-apply
      namespace: corpus
    spec:
      atomicObj:
        a: '1'
      free:
        a:
        - 1
      mapList:
      - k: x
        sub:
        - id: 1
      setList:
      - a
      twoKeys:
      - p: 1
        q: TCP
