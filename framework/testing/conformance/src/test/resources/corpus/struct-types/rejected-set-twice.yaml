before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: set-twice
    namespace: corpus
  spec: {}
do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: set-twice
    namespace: corpus
  spec:
    setList:
    - a
    - a
answer:
  code: 500
  status:
    message: 'failed to create typed patch object (corpus/set-twice; apply.corpus.example/v1, Kind=Struct): .spec.setList: duplicate entries for
      key [="a"]'
