about: The name of the object.
do: create
object:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: forbidden
    namespace: corpus
  spec: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "forbidden" is invalid: <nil>: Invalid value: that name is not for objects'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: that name is not for objects'
      field: <nil>
