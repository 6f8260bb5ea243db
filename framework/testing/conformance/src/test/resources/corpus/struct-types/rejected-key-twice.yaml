before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: key-twice
    namespace: corpus
  spec: {}
do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: key-twice
    namespace: corpus
  spec:
    mapList:
    - k: a
    - k: a
answer:
  code: 500
  status:
    message: 'failed to create typed patch object (corpus/key-twice; apply.corpus.example/v1, Kind=Struct): .spec.mapList: duplicate entries for
      key [k="a"]'
