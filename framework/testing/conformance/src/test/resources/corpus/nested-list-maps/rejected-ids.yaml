do: create
object:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: ids
    namespace: corpus
  spec:
    byZone:
      z:
      - id: '1'
      - id: '1'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pool.rules4.corpus.example "ids" is invalid: spec.byZone: Invalid value: ids of a zone are unique'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: ids of a zone are unique'
      field: spec.byZone
