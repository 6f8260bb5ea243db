do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: family
    namespace: corpus
  spec:
    ip: fd00::1
    ipFamily: 4
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "family" is invalid: spec.ipFamily: Invalid value: family of fd00::1 is not four'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: family of fd00::1 is not four'
      field: spec.ipFamily
