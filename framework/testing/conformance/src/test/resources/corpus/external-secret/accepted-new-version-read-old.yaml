do: create
object:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: new-version-read-old
    namespace: corpus
  spec:
    refreshPolicy: OnChange
    data:
    - secretKey: a
      remoteRef:
        key: b
        property: c
readAs: v1beta1
answer:
  code: 201
  object:
    apiVersion: secrets.corpus.example/v1
    kind: ExternalSecret
    metadata:
      generation: 1
      name: new-version-read-old
      namespace: corpus
    spec:
      data:
      - remoteRef:
          conversionStrategy: Default
          decodingStrategy: None
          key: b
          metadataPolicy: None
          property: c
        secretKey: a
      refreshInterval: 1h0m0s
      refreshPolicy: OnChange
      target:
        creationPolicy: Owner
        deletionPolicy: Retain
        template:
          engineVersion: v2
          mergePolicy: Replace
  read:
    code: 200
    warnings:
    - secrets.corpus.example/v1beta1 ExternalSecret is deprecated; use secrets.corpus.example/v1 ExternalSecret
    object:
      apiVersion: secrets.corpus.example/v1beta1
      kind: ExternalSecret
      metadata:
        generation: 1
        name: new-version-read-old
        namespace: corpus
      spec:
        data:
        - remoteRef:
            key: b
          secretKey: a
        refreshInterval: 1h0m0s
        target:
          creationPolicy: Owner
