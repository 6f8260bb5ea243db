before:
  apiVersion: rules3.corpus.example/v1
  kind: Ratchet
  metadata:
    name: item-value-bad-again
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
    name: item-value-bad-again
    namespace: corpus
  spec:
    items:
    - key: b
      value: bad
      n: 8
answer:
  code: 422
  warnings:
  - 'spec.cross: Invalid value: min exceeds max'
  - 'spec.items[0].value: Invalid value: "bad": a bad value'
  - 'spec.word: Invalid value: "abc": begins with x'
  status:
    reason: Invalid
    message: 'Ratchet.rules3.corpus.example "item-value-bad-again" is invalid: spec.items[0].n: Invalid value: 8: spec.items[0].n in body should
      be less than or equal to 5'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 8: spec.items[0].n in body should be less than or equal to 5'
      field: spec.items[0].n
