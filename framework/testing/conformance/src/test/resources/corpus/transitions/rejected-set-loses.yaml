before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: set-loses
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
    name: set-loses
    namespace: corpus
  spec:
    set:
    - y
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "set-loses" is invalid: spec.set: Invalid value: nothing leaves the set'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: nothing leaves the set'
      field: spec.set
