do: create
object:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: not-square
    namespace: corpus
  spec:
    matrix:
    - - 1
      - 2
    - - 3
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pool.rules4.corpus.example "not-square" is invalid: spec.matrix: Invalid value: a square'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a square'
      field: spec.matrix
