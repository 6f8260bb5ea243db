about: A default of a whole object does not fill one that is there.
do: create
object:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: target-partly
    namespace: corpus
  spec:
    target:
      name: x
      template: null
answer:
  code: 201
  object:
    apiVersion: secrets.corpus.example/v1
    kind: ExternalSecret
    metadata:
      generation: 1
      name: target-partly
      namespace: corpus
    spec:
      refreshInterval: 1h0m0s
      target:
        creationPolicy: Owner
        deletionPolicy: Retain
        name: x
        template:
          engineVersion: v2
          mergePolicy: Replace
