do: create
object:
  apiVersion: generated.corpus.example/v1beta1
  kind: Voyage
  metadata:
    name: old-types
    namespace: corpus
  spec:
    route: 5
answer:
  code: 422
  warnings:
  - 'Voyage v1beta1 is going: use v1'
  status:
    reason: Invalid
    message: 'Voyage.generated.corpus.example "old-types" is invalid: spec.route: Invalid value: "integer": spec.route in body must be of type
      string: "integer"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.route in body must be of type string: "integer"'
      field: spec.route
