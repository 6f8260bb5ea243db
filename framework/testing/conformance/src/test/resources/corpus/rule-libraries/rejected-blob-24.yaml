do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: blob-24
    namespace: corpus
  spec:
    blob: c2VjcmV0
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "blob-24" is invalid: spec.blob: Invalid value: "c2VjcmV0": a secret'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "c2VjcmV0": a secret'
      field: spec.blob
