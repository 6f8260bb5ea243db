do: create
object:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: two-sources
    namespace: corpus
  spec:
    data:
    - secretKey: a
      remoteRef:
        key: b
      sourceRef:
        storeRef:
          name: x
        generatorRef:
          kind: a
          name: b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ExternalSecret.secrets.corpus.example "two-sources" is invalid: spec.data[0].sourceRef: Too many: 2: must have at most 1 item'
    causes:
    - reason: FieldValueTooMany
      message: 'Too many: 2: must have at most 1 item'
      field: spec.data[0].sourceRef
