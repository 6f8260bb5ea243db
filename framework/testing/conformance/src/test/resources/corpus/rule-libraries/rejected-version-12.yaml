do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: version-12
    namespace: corpus
  spec:
    version: v1.2
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "version-12" is invalid: spec.version: Invalid value: "v1.2": no version'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "v1.2": no version'
      field: spec.version
