do: create
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: integer-range
    namespace: corpus
  spec:
    big: 9223372036854775808
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Value.values.corpus.example "integer-range" is invalid: [spec.big: Invalid value: "float64": spec.big in body must be of type int64:
      "float64", <nil>: Invalid value: "": Checked value must be of type integer with format int64 in spec.big]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": Checked value must be of type integer with format int64 in spec.big'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "float64": spec.big in body must be of type int64: "float64"'
      field: spec.big
