before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: atomic-conflict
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
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: atomic-conflict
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
  code: 409
  status:
    reason: Conflict
    message: |-
      Apply failed with 4 conflicts: conflicts with "writer" using apply.corpus.example/v1:
      - .spec.atomicList
      - .spec.atomicMap
      - .spec.atomicObj
      - .spec.plainList
    causes:
    - reason: FieldManagerConflict
      message: conflict with "writer" using apply.corpus.example/v1
      field: .spec.atomicList
    - reason: FieldManagerConflict
      message: conflict with "writer" using apply.corpus.example/v1
      field: .spec.atomicMap
    - reason: FieldManagerConflict
      message: conflict with "writer" using apply.corpus.example/v1
      field: .spec.atomicObj
    - reason: FieldManagerConflict
      message: conflict with "writer" using apply.corpus.example/v1
      field: .spec.plainList
