before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: spec-goes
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
do: json
version: v1
patch:
- op: remove
  path: /spec
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Transition.rules2.corpus.example "spec-goes" is invalid: <nil>: Invalid value: spec stays'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: spec stays'
      field: <nil>
