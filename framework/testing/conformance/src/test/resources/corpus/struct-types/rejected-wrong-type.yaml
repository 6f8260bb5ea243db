before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: wrong-type
    namespace: corpus
  spec: {}
do: apply
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: wrong-type
    namespace: corpus
  spec:
    mapList: x
    atomicMap: []
answer:
  code: 500
  status:
    message: |-
      failed to create typed patch object (corpus/wrong-type; apply.corpus.example/v1, Kind=Struct): errors:
        .spec.atomicMap: expected map, got &{[]}
        .spec.mapList: expected list, got &{x}
