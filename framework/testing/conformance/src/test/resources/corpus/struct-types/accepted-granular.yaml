before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: granular
    namespace: corpus
  spec:
    granularObj:
      a: '1'
    granularMap:
      a: '1'
    plainMap:
      a:
        x: 1
do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: granular
    namespace: corpus
  spec:
    granularObj:
      b: '2'
    granularMap:
      b: '2'
    plainMap:
      a:
        y: 2
      b:
        x: 3
answer:
  code: 200
  object:
    apiVersion: apply.corpus.example/v1
    kind: Struct
    metadata:
      generation: 2
      name: granular
      namespace: corpus
    spec:
      granularMap:
        a: '1'
        b: '2'
      granularObj:
        a: '1'
        b: '2'
      plainMap:
        a:
          x: 1
          y: 2
        b:
          x: 3
