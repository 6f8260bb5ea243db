do: create
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: spec-null
    namespace: corpus
  spec: null
answer:
  code: 201
  object:
    apiVersion: values.corpus.example/v1
    kind: Value
    metadata:
      generation: 1
      name: spec-null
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
      listDefault:
      - 1
      - 2
      - 3
      num: 1.5
      obj:
        x: 1
        y: 2
      objNullDefault:
        x: 5
      text: ''
