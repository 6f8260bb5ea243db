before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: list-maps-merge
    namespace: corpus
  spec:
    mapList:
    - k: a
      v: '1'
      sub:
      - id: 1
    - k: b
    twoKeys:
    - p: 1
do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: list-maps-merge
    namespace: corpus
  spec:
    mapList:
    - k: c
    - k: a
      sub:
      - id: 2
        w: x
    twoKeys:
    - p: 1
      q: UDP
    - p: 1
      q: TCP
answer:
  code: 200
  object:
    apiVersion: apply.corpus.example/v1
    kind: Struct
    metadata:
      generation: 2
      name: list-maps-merge
      namespace: corpus
    spec:
      mapList:
      - k: c
      - k: a
        sub:
        - id: 1
        - id: 2
          w: x
        v: '1'
      - k: b
      twoKeys:
      - p: 1
        q: UDP
      - p: 1
        q: TCP
