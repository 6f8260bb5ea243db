before:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: default-broken
    namespace: corpus
  spec: {}
do: merge
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: default-broken
    namespace: corpus
  spec:
    listDefault:
    - x
    any: 5
    obj:
      z:
        deep: null
        x: 1
      x: y
answer:
  code: 422
  warnings:
  - unknown field "spec.obj.z.x"
  status:
    reason: Invalid
    message: 'Value.values.corpus.example "default-broken" is invalid: [spec.obj.x: Invalid value: "string": spec.obj.x in body must be of type
      integer: "string", spec.listDefault[0]: Invalid value: "string": spec.listDefault[0] in body must be of type integer: "string"]'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.listDefault[0] in body must be of type integer: "string"'
      field: spec.listDefault[0]
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.obj.x in body must be of type integer: "string"'
      field: spec.obj.x
