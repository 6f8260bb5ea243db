do: create
object:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: minimal
    namespace: corpus
  spec:
    secretStoreRef:
      name: vault
    data:
    - secretKey: a
      remoteRef:
        key: b
answer:
  code: 201
  object:
    apiVersion: secrets.corpus.example/v1
    kind: ExternalSecret
    metadata:
      generation: 1
      name: minimal
      namespace: corpus
    spec:
      data:
      - remoteRef:
          conversionStrategy: Default
          decodingStrategy: None
          key: b
          metadataPolicy: None
        secretKey: a
      refreshInterval: 1h0m0s
      secretStoreRef:
        name: vault
      target:
        creationPolicy: Owner
        deletionPolicy: Retain
        template:
          engineVersion: v2
          mergePolicy: Replace
