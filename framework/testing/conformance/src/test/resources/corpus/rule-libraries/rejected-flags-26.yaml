do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: flags-26
    namespace: corpus
  spec:
    flags: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "flags-26" is invalid: spec.flags: Invalid value: one flag exactly'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: one flag exactly'
      field: spec.flags
