before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: sets-merge
    namespace: corpus
  spec:
    setList:
    - a
    - b
    intSet:
    - 1
    - 2
do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: sets-merge
    namespace: corpus
  spec:
    setList:
    - c
    - a
    intSet:
    - 3
answer:
  code: 200
  object:
    apiVersion: apply.corpus.example/v1
    kind: Struct
    metadata:
      generation: 2
      name: sets-merge
      namespace: corpus
    spec:
      intSet:
      - 1
      - 2
      - 3
      setList:
      - c
      - a
      - b
