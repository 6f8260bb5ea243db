do: create
object:
  apiVersion: large.corpus.example/v1
  kind: Appliance
  metadata:
    name: section-list
    namespace: corpus
  spec:
    section4: []
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Appliance.large.corpus.example "section-list" is invalid: [spec.section4: Invalid value: "array": spec.section4 in body must be
      of type object: "array", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the
      existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec.section4 in body must be of type object: "array"'
      field: spec.section4
