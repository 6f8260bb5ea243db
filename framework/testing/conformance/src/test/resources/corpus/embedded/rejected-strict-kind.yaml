do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: strict-kind
  spec:
    strict:
      apiVersion: v1
      kind: Pod
      metadata:
        name: a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Bundle.templates.corpus.example "strict-kind" is invalid: [spec.strict.kind: Unsupported value: "Pod": supported values: "ConfigMap",
      "Secret", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors
      to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Pod": supported values: "ConfigMap", "Secret"'
      field: spec.strict.kind
