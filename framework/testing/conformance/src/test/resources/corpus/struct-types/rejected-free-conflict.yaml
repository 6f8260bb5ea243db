before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: free-conflict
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
    name: free-conflict
    namespace: corpus
  spec:
    free:
      a: 2
      b:
        c: 3
      l:
      - 2
answer:
  code: 409
  status:
    reason: Conflict
    message: |-
      Apply failed with 3 conflicts: conflicts with "writer" using apply.corpus.example/v1:
      - .spec.free.a
      - .spec.free.l
      - .spec.free.b.c
    causes:
    - reason: FieldManagerConflict
      message: conflict with "writer" using apply.corpus.example/v1
      field: .spec.free.a
    - reason: FieldManagerConflict
      message: conflict with "writer" using apply.corpus.example/v1
      field: .spec.free.b.c
    - reason: FieldManagerConflict
      message: conflict with "writer" using apply.corpus.example/v1
      field: .spec.free.l
