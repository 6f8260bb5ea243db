before:
  apiVersion: rules3.corpus.example/v1
  kind: Ratchet
  metadata:
    name: atomic-grows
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
    name: atomic-grows
    namespace: corpus
  spec:
    atomic:
    - v: toolong
    - v: a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ratchet.rules3.corpus.example "atomic-grows" is invalid: [spec.atomic[0].v: Too long: may not be more than 3 bytes, <nil>: Invalid
      value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 3 bytes'
      field: spec.atomic[0].v
