do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: empty
  spec:
    raw: {}
    list:
    - {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Bundle.templates.corpus.example "empty" is invalid: [spec.raw.apiVersion: Required value, spec.raw.kind: Required value, spec.list[0].apiVersion:
      Required value, spec.list[0].kind: Required value, <nil>: Invalid value: null: some validation rules were not checked because the object
      was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.list[0].apiVersion
    - reason: FieldValueRequired
      message: Required value
      field: spec.list[0].kind
    - reason: FieldValueRequired
      message: Required value
      field: spec.raw.apiVersion
    - reason: FieldValueRequired
      message: Required value
      field: spec.raw.kind
