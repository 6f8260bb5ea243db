do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: int32-range
    namespace: corpus
  spec:
    int32: 2147483648
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "int32-range" is invalid: <nil>: Invalid value: "": Checked value must be of type integer with
      format int32 in spec.int32'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": Checked value must be of type integer with format int32 in spec.int32'
      field: <nil>
