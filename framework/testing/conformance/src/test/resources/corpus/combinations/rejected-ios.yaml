do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: ios
    namespace: corpus
  spec:
    ios: x%
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "ios" is invalid: [spec.ios: Invalid value: "x%": spec.ios in body should match ''^[0-9]+%?$'',
      <nil>: Invalid value: "": "spec.ios" must validate all the schemas (allOf)]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.ios" must validate all the schemas (allOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "x%": spec.ios in body should match ''^[0-9]+%?$'''
      field: spec.ios
