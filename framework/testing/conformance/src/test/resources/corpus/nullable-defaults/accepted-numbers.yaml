about: What is whole may be written with a point.
do: create
object:
  apiVersion: values.corpus.example/v1
  kind: Value
  metadata:
    name: numbers
    namespace: corpus
  spec:
    num: 1
    big: 2.0
    obj:
      x: 3.0
answer:
  code: 201
  object:
    apiVersion: values.corpus.example/v1
    kind: Value
    metadata:
      generation: 1
      name: numbers
      namespace: corpus
    spec:
      a: x
      any:
        k:
        - 1
        - x
        - null
      b: x
      big: 2
      boolean: false
      en: a
      ios: 50%
      listDefault:
      - 1
      - 2
      - 3
      num: 1
      obj:
        x: 3
        y: 2
      objNullDefault:
        x: 5
      text: ''
