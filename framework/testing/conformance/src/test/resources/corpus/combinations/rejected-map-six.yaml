do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: map-six
    namespace: corpus
  spec:
    map:
      a: 6
      b: 5
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "map-six" is invalid: [<nil>: Invalid value: "": "spec.map.b" must validate one and only one schema
      (oneOf). Found none valid, spec.map.b: Invalid value: 5: spec.map.b in body should be a multiple of 2, <nil>: Invalid value: "": "spec.map.a"
      must validate one and only one schema (oneOf). Found 2 valid alternatives]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.map.a" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.map.b" must validate one and only one schema (oneOf). Found none valid'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: 5: spec.map.b in body should be a multiple of 2'
      field: spec.map.b
