do: create
object:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: no-source
    namespace: corpus
  spec:
    data:
    - secretKey: a
      remoteRef:
        key: b
      sourceRef: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ExternalSecret.secrets.corpus.example "no-source" is invalid: spec.data[0].sourceRef: Invalid value: 0: spec.data[0].sourceRef in
      body should have at least 1 properties'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.data[0].sourceRef in body should have at least 1 properties'
      field: spec.data[0].sourceRef
