do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: version-13
    namespace: corpus
  spec:
    version: 5.0.0
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "version-13" is invalid: spec.version: Invalid value: "5.0.0": before 5.0.0'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "5.0.0": before 5.0.0'
      field: spec.version
