do: create
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: elements
    namespace: corpus
  spec:
    list:
    - {}
    - k: null
    - n: null
    listNull:
    - null
    - a
    mapNull:
      a: null
      b: 1
    map:
      x: {}
      y:
        e: null
answer:
  code: 201
  object:
    apiVersion: values.corpus.example/v1
    kind: Value
    metadata:
      generation: 1
      name: elements
      namespace: corpus
    spec:
      a: x
      any:
        k:
        - 1
        - x
        - null
      b: x
      big: 9007199254740993
      boolean: false
      en: a
      ios: 50%
      list:
      - k: v
      - k: v
      - k: v
        n: null
      listDefault:
      - 1
      - 2
      - 3
      listNull:
      - null
      - a
      map:
        x:
          e: f
        y:
          e: f
      mapNull:
        a: null
        b: 1
      num: 1.5
      obj:
        x: 1
        y: 2
      objNullDefault:
        x: 5
      text: ''
