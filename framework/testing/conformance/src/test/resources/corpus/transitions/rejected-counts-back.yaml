before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: counts-back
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
    name: counts-back
    namespace: corpus
  spec:
    counter: 4
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "counts-back" is invalid: spec.counter: Invalid value: 4: counter only grows'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 4: counter only grows'
      field: spec.counter
