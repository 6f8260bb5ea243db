about: Read in another version, its defaults apply as well.
do: create
object:
  apiVersion: secrets.corpus.example/v1beta1
  kind: ExternalSecret
  metadata:
    name: old-version-read-new
    namespace: corpus
  spec:
    secretStoreRef:
      name: v
    data:
    - secretKey: a
      remoteRef:
        key: b
readAs: v1
answer:
  code: 201
  warnings:
  - secrets.corpus.example/v1beta1 ExternalSecret is deprecated; use secrets.corpus.example/v1 ExternalSecret
  object:
    apiVersion: secrets.corpus.example/v1beta1
    kind: ExternalSecret
    metadata:
      generation: 1
      name: old-version-read-new
      namespace: corpus
    spec:
      data:
      - remoteRef:
          key: b
        secretKey: a
      refreshInterval: 1h
      secretStoreRef:
        name: v
      target:
        creationPolicy: Owner
  read:
    code: 200
    object:
      apiVersion: secrets.corpus.example/v1
      kind: ExternalSecret
      metadata:
        generation: 1
        name: old-version-read-new
        namespace: corpus
      spec:
        data:
        - remoteRef:
            conversionStrategy: Default
            decodingStrategy: None
            key: b
            metadataPolicy: None
          secretKey: a
        refreshInterval: 1h
        secretStoreRef:
          name: v
        target:
          creationPolicy: Owner
          deletionPolicy: Retain
          template:
            engineVersion: v2
            mergePolicy: Replace
