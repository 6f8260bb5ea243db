before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: map-value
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
    name: map-value
    namespace: corpus
  spec:
    map:
      a: 0
      b: 13
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "map-value" is invalid: [spec.map[b]: Invalid value: 13: no thirteen, spec.map[a]: Invalid value:
      0: values grow]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: values grow'
      field: spec.map[a]
    - reason: FieldValueInvalid
      message: 'Invalid value: 13: no thirteen'
      field: spec.map[b]
