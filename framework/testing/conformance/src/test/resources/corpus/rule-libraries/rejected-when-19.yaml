do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: when-19
    namespace: corpus
  spec:
    when: '2019-12-31T23:59:59Z'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "when-19" is invalid: spec.when: Invalid value: "2019-12-31T23:59:59Z": too early'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "2019-12-31T23:59:59Z": too early'
      field: spec.when
