do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: version-11
    namespace: corpus
  spec:
    version: 1.0.0
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "version-11" is invalid: spec.version: Invalid value: "1.0.0": too old'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "1.0.0": too old'
      field: spec.version
