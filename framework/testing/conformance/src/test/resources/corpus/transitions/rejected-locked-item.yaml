before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: locked-item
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
    name: locked-item
    namespace: corpus
  spec:
    items:
    - name: l
      size: 9
      locked: true
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "locked-item" is invalid: spec.items[0]: Invalid value: a locked item does not change'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a locked item does not change'
      field: spec.items[0]
