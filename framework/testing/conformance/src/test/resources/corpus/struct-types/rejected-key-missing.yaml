before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: key-missing
    namespace: corpus
  spec: {}
do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: key-missing
    namespace: corpus
  spec:
    mapList:
    - v: '1'
answer:
  code: 500
  status:
    message: 'failed to create typed patch object (corpus/key-missing; apply.corpus.example/v1, Kind=Struct): .spec.mapList: element 0: associative
      list with keys has an element that omits all key fields ["k"] (and doesn''t have default values for any key fields)'
