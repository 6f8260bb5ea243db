before:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: removed-comes-back
    namespace: corpus
  spec:
    a: changed
    listDefault:
    - 9
do: merge
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: removed-comes-back
    namespace: corpus
  spec:
    a: null
    listDefault: null
answer:
  code: 200
  object:
    apiVersion: values.corpus.example/v1
    kind: Value
    metadata:
      generation: 2
      name: removed-comes-back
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
