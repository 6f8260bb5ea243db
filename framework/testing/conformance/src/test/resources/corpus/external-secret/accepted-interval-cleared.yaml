before:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: interval-cleared
    namespace: corpus
  spec:
    refreshInterval: 5m
do: merge
object:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: interval-cleared
    namespace: corpus
  spec:
    refreshInterval: null
    target:
      immutable: true
answer:
  code: 200
  object:
    apiVersion: secrets.corpus.example/v1
    kind: ExternalSecret
    metadata:
      generation: 2
      name: interval-cleared
      namespace: corpus
    spec:
      refreshInterval: 1h0m0s
      target:
        creationPolicy: Owner
        deletionPolicy: Retain
        immutable: true
        template:
          engineVersion: v2
          mergePolicy: Replace
