before:
  apiVersion: rules3.corpus.example/v1
  kind: Ratchet
  metadata:
    name: kind
    namespace: corpus
  spec:
    name: TOOLONG
    level: 99
    kind: C
    list:
    - long
    - x
    items:
    - key: a
      value: toolong
    - key: b
      value: bad
      n: 9
    - key: c
      value: ok
    map:
      a: toolong
    cross:
      min: 5
      max: 1
    word: abc
    fmt: nope
    atomic:
    - v: toolong
    set:
    - toolong
    - a
    optional: {}
    un:
      a: '1'
      b: '2'
under: crd-before.yaml
do: merge
object:
  apiVersion: rules3.corpus.example/v1
  kind: Ratchet
  metadata:
    name: kind
    namespace: corpus
  spec:
    kind: D
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ratchet.rules3.corpus.example "kind" is invalid: [spec.kind: Unsupported value: "D": supported values: "A", "B", <nil>: Invalid
      value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "D": supported values: "A", "B"'
      field: spec.kind
