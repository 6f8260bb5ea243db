do: create
object:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: too-many-maps
    namespace: corpus
  spec:
    mapOfMaps:
      a:
        b:
          c: 1
          d: 2
          e: 3
          f: 4
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pool.rules4.corpus.example "too-many-maps" is invalid: [spec.mapOfMaps.a.b: Too many: 4: must have at most 3 items, <nil>: Invalid
      value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTooMany
      message: 'Too many: 4: must have at most 3 items'
      field: spec.mapOfMaps.a.b
