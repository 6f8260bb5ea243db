do: create
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: types
    namespace: corpus
  spec:
    a: 1
    num: x
    big: 1.5
    boolean: 'true'
    ios: []
    list: {}
    map: []
    obj: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Value.values.corpus.example "types" is invalid: [spec.boolean: Invalid value: "string": spec.boolean in body must be of type boolean:
      "string", spec.ios: Invalid value: "array": spec.ios in body must be of type integer,string: "array", <nil>: Invalid value: "": "spec.ios"
      must validate at least one schema (anyOf), spec.ios: Invalid value: "array": spec.ios in body must be of type integer: "array", spec.a:
      Invalid value: "integer": spec.a in body must be of type string: "integer", spec.list: Invalid value: "object": spec.list in body must be
      of type array: "object", spec.big: Invalid value: "float64": spec.big in body must be of type int64: "float64", <nil>: Invalid value: "":
      Checked value must be of type integer with format int64 in spec.big, spec.num: Invalid value: "string": spec.num in body must be of type
      number: "string", spec.map: Invalid value: "array": spec.map in body must be of type object: "array", spec.obj: Invalid value: "string":
      spec.obj in body must be of type object: "string"]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.ios" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": Checked value must be of type integer with format int64 in spec.big'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.a in body must be of type string: "integer"'
      field: spec.a
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "float64": spec.big in body must be of type int64: "float64"'
      field: spec.big
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.boolean in body must be of type boolean: "string"'
      field: spec.boolean
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec.ios in body must be of type integer,string: "array"'
      field: spec.ios
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec.ios in body must be of type integer: "array"'
      field: spec.ios
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "object": spec.list in body must be of type array: "object"'
      field: spec.list
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec.map in body must be of type object: "array"'
      field: spec.map
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.num in body must be of type number: "string"'
      field: spec.num
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.obj in body must be of type object: "string"'
      field: spec.obj
