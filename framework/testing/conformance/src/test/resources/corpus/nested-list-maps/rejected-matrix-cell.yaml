do: create
object:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: matrix-cell
    namespace: corpus
  spec:
    matrix:
    - - 10
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pool.rules4.corpus.example "matrix-cell" is invalid: spec.matrix[0][0]: Invalid value: 10: spec.matrix[0][0] in body should be less
      than or equal to 9'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 10: spec.matrix[0][0] in body should be less than or equal to 9'
      field: spec.matrix[0][0]
