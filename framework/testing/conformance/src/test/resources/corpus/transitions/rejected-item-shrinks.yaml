before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: item-shrinks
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
    name: item-shrinks
    namespace: corpus
  spec:
    items:
    - name: l
      size: 1
      locked: true
    - name: i
      size: 2
      kind: j
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "item-shrinks" is invalid: [spec.items[1].kind: Invalid value: "j": kind of an item is immutable,
      spec.items[1].size: Invalid value: 2: an item does not shrink]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "j": kind of an item is immutable'
      field: spec.items[1].kind
    - reason: FieldValueInvalid
      message: 'Invalid value: 2: an item does not shrink'
      field: spec.items[1].size
