do: create
object:
  apiVersion: rules4.corpus.example/v1
  kind: Pool
  metadata:
    name: key-missing
    namespace: corpus
  spec:
    pools:
    - name: a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pool.rules4.corpus.example "key-missing" is invalid: [spec.pools[0].region: Required value, <nil>: Invalid value: null: some validation
      rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.pools[0].region
