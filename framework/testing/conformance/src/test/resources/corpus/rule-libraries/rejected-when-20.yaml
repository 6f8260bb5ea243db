do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: when-20
    namespace: corpus
  spec:
    when: '2100-01-01T00:00:00Z'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "when-20" is invalid: spec.when: Invalid value: "2100-01-01T00:00:00Z": too late'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "2100-01-01T00:00:00Z": too late'
      field: spec.when
