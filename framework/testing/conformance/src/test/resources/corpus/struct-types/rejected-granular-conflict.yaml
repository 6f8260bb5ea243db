before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: granular-conflict
    namespace: corpus
  spec:
    granularObj:
      a: '1'
    plainMap:
      a:
        x: 1
    mapList:
    - k: a
      v: '1'
      sub:
      - id: 1
        w: q
do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: granular-conflict
    namespace: corpus
  spec:
    granularObj:
      a: '2'
    plainMap:
      a:
        x: 2
    mapList:
    - k: a
      v: '2'
      sub:
      - id: 1
        w: r
answer:
  code: 409
  status:
    reason: Conflict
    message: |-
      Apply failed with 4 conflicts: conflicts with "writer" using apply.corpus.example/v1:
      - .spec.granularObj.a
      - .spec.mapList[k="a"].v
      - .spec.mapList[k="a"].sub[id=1].w
      - .spec.plainMap.a.x
    causes:
    - reason: FieldManagerConflict
      message: conflict with "writer" using apply.corpus.example/v1
      field: .spec.granularObj.a
    - reason: FieldManagerConflict
      message: conflict with "writer" using apply.corpus.example/v1
      field: .spec.mapList[k="a"].sub[id=1].w
    - reason: FieldManagerConflict
      message: conflict with "writer" using apply.corpus.example/v1
      field: .spec.mapList[k="a"].v
    - reason: FieldManagerConflict
      message: conflict with "writer" using apply.corpus.example/v1
      field: .spec.plainMap.a.x
