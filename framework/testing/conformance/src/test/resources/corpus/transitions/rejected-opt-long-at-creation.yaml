do: create
object:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: opt-long-at-creation
    namespace: corpus
  spec:
    opt: abcdef
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "opt-long-at-creation" is invalid: spec.opt: Invalid value: "abcdef": begins short, not abcdef'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "abcdef": begins short, not abcdef'
      field: spec.opt
