do: create
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: zero-values-stay
    namespace: corpus
  spec:
    a: ''
    num: 0
    big: 0
    boolean: false
    ios: 0
    listDefault: []
    obj:
      x: 0
      z: {}
answer:
  code: 201
  object:
    apiVersion: values.corpus.example/v1
    kind: Value
    metadata:
      generation: 1
      name: zero-values-stay
      namespace: corpus
    spec:
      a: ''
      any:
        k:
        - 1
        - x
        - null
      b: x
      big: 0
      boolean: false
      en: a
      ios: 0
      listDefault: []
      num: 0
      obj:
        x: 0
        y: 2
        z:
          deep: true
      objNullDefault:
        x: 5
      text: ''
