do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: strict-rules
  spec:
    strict:
      apiVersion: v2
      kind: Secret
      metadata:
        name: bad
      data: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Bundle.templates.corpus.example "strict-rules" is invalid: [spec.strict: Invalid value: no data for a Secret, spec.strict: Invalid
      value: core only, spec.strict: Invalid value: bad name]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: bad name'
      field: spec.strict
    - reason: FieldValueInvalid
      message: 'Invalid value: core only'
      field: spec.strict
    - reason: FieldValueInvalid
      message: 'Invalid value: no data for a Secret'
      field: spec.strict
