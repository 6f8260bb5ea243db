do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: enums
    namespace: corpus
  spec:
    enums:
    - 4
    - 0
    enumObj:
      a: z
    enumBool: false
    enumNum: 1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "enums" is invalid: [spec.enumNum: Unsupported value: 1: supported values: "1.5", "2", spec.enums[0]:
      Unsupported value: 4: supported values: "1", "2", "3", spec.enums[1]: Unsupported value: 0: supported values: "1", "2", "3", spec.enumBool:
      Unsupported value: false: supported values: "true", spec.enumObj: Unsupported value: {"a":"z"}: supported values: "{\"a\":\"x\"}", "{\"a\":\"y\"}"]'
    causes:
    - reason: FieldValueNotSupported
      message: 'Unsupported value: false: supported values: "true"'
      field: spec.enumBool
    - reason: FieldValueNotSupported
      message: 'Unsupported value: 1: supported values: "1.5", "2"'
      field: spec.enumNum
    - reason: FieldValueNotSupported
      message: 'Unsupported value: {"a":"z"}: supported values: "{\"a\":\"x\"}", "{\"a\":\"y\"}"'
      field: spec.enumObj
    - reason: FieldValueNotSupported
      message: 'Unsupported value: 4: supported values: "1", "2", "3"'
      field: spec.enums[0]
    - reason: FieldValueNotSupported
      message: 'Unsupported value: 0: supported values: "1", "2", "3"'
      field: spec.enums[1]
