do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: no-captain
    namespace: corpus
  spec: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Fleet.generated.corpus.example "no-captain" is invalid: [spec.captain: Required value, <nil>: Invalid value: null: some validation
      rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.captain
