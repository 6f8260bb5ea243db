before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: opt-changes
    namespace: corpus
  spec:
    fixed: a
    once: b
    phase: New
    counter: 5
    opt: ab
    items:
    - name: i
      size: 3
      kind: k
    - name: l
      size: 1
      locked: true
    set:
    - x
    map:
      a: 1
    free:
      q: 1
    nested:
      deep:
        deeper:
          value: 1
    replicas: 3
do: merge
object:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: opt-changes
    namespace: corpus
  spec:
    opt: bc
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "opt-changes" is invalid: spec.opt: Invalid value: "bc": becomes long'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "bc": becomes long'
      field: spec.opt
