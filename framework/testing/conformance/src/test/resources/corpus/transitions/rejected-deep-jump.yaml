before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: deep-jump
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
    name: deep-jump
    namespace: corpus
  spec:
    nested:
      deep:
        deeper:
          value: 100
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "deep-jump" is invalid: spec.nested.deep.deeper.value: Invalid value: 100: too far at once'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 100: too far at once'
      field: spec.nested.deep.deeper.value
