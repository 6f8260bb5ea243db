before:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: third
    namespace: corpus
  spec:
    all: 3
do: merge
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: third
    namespace: corpus
  spec:
    all: 7
    not: ''
answer:
  code: 200
  object:
    apiVersion: logic.corpus.example/v1
    kind: Combination
    metadata:
      generation: 2
      name: third
      namespace: corpus
    spec:
      all: 7
      not: ''
