do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: ios-large
    namespace: corpus
  spec:
    ios: 101
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "ios-large" is invalid: [spec.ios: Invalid value: 101: spec.ios in body should be less than or
      equal to 100, <nil>: Invalid value: "": "spec.ios" must validate all the schemas (allOf)]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.ios" must validate all the schemas (allOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: 101: spec.ios in body should be less than or equal to 100'
      field: spec.ios
