do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: too-many-hulls
    namespace: corpus
  spec:
    captain: Ahab
    hulls:
    - name: a
      length: 9
    - name: a
      length: 9
    - name: a
      length: 9
    - name: a
      length: 9
    - name: a
      length: 9
    - name: a
      length: 9
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Fleet.generated.corpus.example "too-many-hulls" is invalid: [spec.hulls: Too many: 6: must have at most 5 items, <nil>: Invalid
      value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTooMany
      message: 'Too many: 6: must have at most 5 items'
      field: spec.hulls
