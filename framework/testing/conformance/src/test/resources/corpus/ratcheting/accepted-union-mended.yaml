before:
  apiVersion: rules3.corpus.example/v1
  kind: Ratchet
  metadata:
    name: union-mended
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
    name: union-mended
    namespace: corpus
  spec:
    un:
      b: null
answer:
  code: 200
  warnings:
  - 'spec.cross: Invalid value: min exceeds max'
  - 'spec.items[1].value: Invalid value: "bad": a bad value'
  - 'spec.word: Invalid value: "abc": begins with x'
  object:
    apiVersion: rules3.corpus.example/v1
    kind: Ratchet
    metadata:
      generation: 2
      name: union-mended
      namespace: corpus
    spec:
      atomic:
      - v: toolong
      cross:
        max: 1
        min: 5
      fmt: nope
      items:
      - key: a
        value: toolong
      - key: b
        n: 9
        value: bad
      - key: c
        value: ok
      kind: C
      level: 99
      list:
      - long
      - x
      map:
        a: toolong
      name: TOOLONG
      optional: {}
      set:
      - toolong
      - a
      un:
        a: '1'
      word: abc
