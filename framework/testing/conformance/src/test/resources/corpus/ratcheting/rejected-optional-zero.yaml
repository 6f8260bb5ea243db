before:
  apiVersion: rules3.corpus.example/v1
  kind: Ratchet
  metadata:
    name: optional-zero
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
    name: optional-zero
    namespace: corpus
  spec:
    optional:
      x: 0
answer:
  code: 422
  warnings:
  - 'spec.cross: Invalid value: min exceeds max'
  - 'spec.items[1].value: Invalid value: "bad": a bad value'
  - 'spec.word: Invalid value: "abc": begins with x'
  status:
    reason: Invalid
    message: 'Ratchet.rules3.corpus.example "optional-zero" is invalid: spec.optional.x: Invalid value: 0: spec.optional.x in body should be greater
      than or equal to 1'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.optional.x in body should be greater than or equal to 1'
      field: spec.optional.x
