before:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: update
    namespace: corpus
  spec:
    all: 3
do: merge
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: update
    namespace: corpus
  spec:
    all: 8
    one:
      kind: X
      y: 2
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "update" is invalid: [spec.all: Invalid value: 8: spec.all in body should be less than or equal
      to 7, <nil>: Invalid value: "": "spec.all" must validate all the schemas (allOf), <nil>: Invalid value: "": "spec.one" must validate one
      and only one schema (oneOf). Found none valid, <nil>: Invalid value: "": "spec.one" must not validate the schema (not), spec.one.x: Required
      value]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.all" must validate all the schemas (allOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.one" must not validate the schema (not)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.one" must validate one and only one schema (oneOf). Found none valid'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: 8: spec.all in body should be less than or equal to 7'
      field: spec.all
    - reason: FieldValueRequired
      message: Required value
      field: spec.one.x
