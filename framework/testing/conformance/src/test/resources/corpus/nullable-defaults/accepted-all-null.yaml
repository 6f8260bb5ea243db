do: create
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: all-null
    namespace: corpus
  spec:
    a: null
    b: null
    c: null
    d: null
    obj: null
    objNull: null
    objNullDefault: null
    list: null
    listNull: null
    mapNull: null
    map: null
    listDefault: null
    num: null
    big: null
    boolean: null
    any: null
    anyNull: null
    ios: null
    en: null
    text: null
    nested: null
answer:
  code: 201
  object:
    apiVersion: values.corpus.example/v1
    kind: Value
    metadata:
      generation: 1
      name: all-null
      namespace: corpus
    spec:
      a: x
      any:
        k:
        - 1
        - x
        - null
      anyNull: null
      b: null
      big: 9007199254740993
      boolean: false
      c: null
      en: a
      ios: 50%
      listDefault:
      - 1
      - 2
      - 3
      num: 1.5
      obj:
        x: 1
        y: 2
      objNull: null
      objNullDefault: null
      text: ''
