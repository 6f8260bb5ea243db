do: create
object:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: maps-of-text
    namespace: corpus
  spec:
    mapOfMaps:
      a:
        b:
          c: x
      d: 5
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pool.rules4.corpus.example "maps-of-text" is invalid: [spec.mapOfMaps.d: Invalid value: "integer": spec.mapOfMaps.d in body must
      be of type object: "integer", spec.mapOfMaps.a.b.c: Invalid value: "string": spec.mapOfMaps.a.b.c in body must be of type integer: "string",
      <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
      validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.mapOfMaps.a.b.c in body must be of type integer: "string"'
      field: spec.mapOfMaps.a.b.c
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.mapOfMaps.d in body must be of type object: "integer"'
      field: spec.mapOfMaps.d
