do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: ios-type
    namespace: corpus
  spec:
    iosPlain: 1.5
    ios: true
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "ios-type" is invalid: [spec.iosPlain: Invalid value: "number": spec.iosPlain in body must be of
      type integer,string: "number", spec.ios: Invalid value: "boolean": spec.ios in body must be of type integer,string: "boolean", <nil>: Invalid
      value: "": "spec.ios" must validate at least one schema (anyOf), spec.ios: Invalid value: "boolean": spec.ios in body must be of type integer:
      "boolean", <nil>: Invalid value: "": "spec.ios" must validate all the schemas (allOf)]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.ios" must validate all the schemas (allOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.ios" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "boolean": spec.ios in body must be of type integer,string: "boolean"'
      field: spec.ios
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "boolean": spec.ios in body must be of type integer: "boolean"'
      field: spec.ios
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "number": spec.iosPlain in body must be of type integer,string: "number"'
      field: spec.iosPlain
