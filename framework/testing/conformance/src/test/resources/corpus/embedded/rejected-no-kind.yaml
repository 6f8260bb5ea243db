do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: no-kind
  spec:
    raw:
      apiVersion: v1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Bundle.templates.corpus.example "no-kind" is invalid: [spec.raw.kind: Required value, <nil>: Invalid value: null: some validation
      rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.raw.kind
