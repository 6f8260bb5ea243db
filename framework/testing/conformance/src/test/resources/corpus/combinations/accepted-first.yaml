do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: first
    namespace: corpus
  spec:
    any:
      a: 5
    all: 4
    not: fine
    one:
      kind: X
      x: 1
    list:
    - 1.2.3.4
    - abc
    map:
      a: 2
      b: 3
      c: 4
    nested:
      p:
        q: 1
    ios: 50
    iosPlain: x
    enums:
    - 1
    - 3
    enumObj:
      a: x
    enumBool: true
    enumNum: 2
answer:
  code: 201
  object:
    apiVersion: logic.corpus.example/v1
    kind: Combination
    metadata:
      generation: 1
      name: first
      namespace: corpus
    spec:
      all: 4
      any:
        a: 5
      enumBool: true
      enumNum: 2
      enumObj:
        a: x
      enums:
      - 1
      - 3
      ios: 50
      iosPlain: x
      list:
      - 1.2.3.4
      - abc
      map:
        a: 2
        b: 3
        c: 4
      nested:
        p:
          q: 1
      not: fine
      one:
        kind: X
        x: 1
