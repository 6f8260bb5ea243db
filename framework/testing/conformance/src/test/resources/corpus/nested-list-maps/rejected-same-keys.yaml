do: create
object:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: same-keys
    namespace: corpus
  spec:
    pools:
    - name: a
      region: eu
    - name: a
      region: eu
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pool.rules4.corpus.example "same-keys" is invalid: spec.pools[1]: Duplicate value: {"name":"a","region":"eu"}'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: {"name":"a","region":"eu"}'
      field: spec.pools[1]
