do: create
object:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: tags
    namespace: corpus
  spec:
    byZone:
      z:
      - id: '1'
        tags:
        - a
        - a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pool.rules4.corpus.example "tags" is invalid: spec.byZone[z][0].tags[1]: Duplicate value: "a"'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: "a"'
      field: spec.byZone[z][0].tags[1]
