before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: several-at-once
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
    name: several-at-once
    namespace: corpus
  spec:
    phase: Closed
    fixed: q
    counter: 1
    opt: z
    set: []
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "several-at-once" is invalid: [spec.phase: Forbidden: phase cannot go from New to Closed, spec.counter:
      Invalid value: 1: counter only grows, spec.fixed: Invalid value: "q": fixed is immutable, spec.opt: Invalid value: "z": becomes long, spec.set:
      Invalid value: nothing leaves the set]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 1: counter only grows'
      field: spec.counter
    - reason: FieldValueInvalid
      message: 'Invalid value: "q": fixed is immutable'
      field: spec.fixed
    - reason: FieldValueInvalid
      message: 'Invalid value: "z": becomes long'
      field: spec.opt
    - reason: FieldValueForbidden
      message: 'Forbidden: phase cannot go from New to Closed'
      field: spec.phase
    - reason: FieldValueInvalid
      message: 'Invalid value: nothing leaves the set'
      field: spec.set
