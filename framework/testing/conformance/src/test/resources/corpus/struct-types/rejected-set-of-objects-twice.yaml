do: create
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: set-of-objects-twice
    namespace: corpus
  spec:
    atomicSet:
    - a: '1'
    - a: '1'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Struct.apply.corpus.example "set-of-objects-twice" is invalid: spec.atomicSet[1]: Duplicate value: {"a":"1"}'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: {"a":"1"}'
      field: spec.atomicSet[1]
