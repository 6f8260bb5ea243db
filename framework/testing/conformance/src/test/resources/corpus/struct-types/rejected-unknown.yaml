before:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: unknown
    namespace: corpus
  spec: {}
do: apply
query: fieldValidation=Strict
object:
  apiVersion: apply.corpus.example/v1
  kind: Struct
  metadata:
    name: unknown
    namespace: corpus
  spec:
    unknown: 1
    mapList:
    - k: a
      z: 1
answer:
  code: 500
  status:
    message: |-
      failed to create typed patch object (corpus/unknown; apply.corpus.example/v1, Kind=Struct): errors:
        .spec.mapList[k="a"].z: field not declared in schema
        .spec.unknown: field not declared in schema
