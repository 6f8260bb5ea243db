do: create
object:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: odd
  spec:
    image: x
    odd: 5
    affinity: []
    tolerations:
      key: k
answer:
  code: 422
  warnings:
  - unknown field "spec.tolerations.key"
  status:
    reason: Invalid
    message: 'Shipyard.generated.corpus.example "odd" is invalid: [spec.tolerations: Invalid value: "object": spec.tolerations in body must be
      of type array: "object", spec.odd: Invalid value: "integer": spec.odd in body must be of type string: "integer", spec.affinity: Invalid
      value: "array": spec.affinity in body must be of type object: "array", <nil>: Invalid value: null: some validation rules were not checked
      because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec.affinity in body must be of type object: "array"'
      field: spec.affinity
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.odd in body must be of type string: "integer"'
      field: spec.odd
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "object": spec.tolerations in body must be of type array: "object"'
      field: spec.tolerations
