about: A rule with an optional old value runs also where there is none.
before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: opt-appears-long
    namespace: corpus
  spec: {}
do: merge
object:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: opt-appears-long
    namespace: corpus
  spec:
    opt: abcdef
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "opt-appears-long" is invalid: spec.opt: Invalid value: "abcdef": begins short, not abcdef'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "abcdef": begins short, not abcdef'
      field: spec.opt
