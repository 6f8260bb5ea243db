before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: fixed-later
    namespace: corpus
  spec: {}
do: merge
object:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: fixed-later
    namespace: corpus
  spec:
    fixed: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "fixed-later" is invalid: spec: Invalid value: fixed is said at creation'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: fixed is said at creation'
      field: spec
