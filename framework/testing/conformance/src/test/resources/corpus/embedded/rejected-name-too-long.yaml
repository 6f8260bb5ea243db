do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: name-too-long
  spec:
    strict:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: aaaaaaaaaaa
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Bundle.templates.corpus.example "name-too-long" is invalid: [spec.strict.metadata.name: Too long: may not be more than 10 bytes,
      <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
      validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 10 bytes'
      field: spec.strict.metadata.name
