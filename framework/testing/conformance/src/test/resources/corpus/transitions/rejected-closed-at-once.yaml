before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: closed-at-once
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
    name: closed-at-once
    namespace: corpus
  spec:
    phase: Closed
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "closed-at-once" is invalid: spec.phase: Forbidden: phase cannot go from New to Closed'
    causes:
    - reason: FieldValueForbidden
      message: 'Forbidden: phase cannot go from New to Closed'
      field: spec.phase
