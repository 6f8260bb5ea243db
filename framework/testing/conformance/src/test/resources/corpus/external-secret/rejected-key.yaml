do: create
object:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: key
    namespace: corpus
  spec:
    data:
    - secretKey: a b
      remoteRef:
        decodingStrategy: Hex
    secretStoreRef:
      name: A
      kind: Vault
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ExternalSecret.secrets.corpus.example "key" is invalid: [spec.secretStoreRef.kind: Unsupported value: "Vault": supported values:
      "SecretStore", "ClusterSecretStore", spec.secretStoreRef.name: Invalid value: "A": spec.secretStoreRef.name in body should match ''^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'',
      spec.data[0].remoteRef.decodingStrategy: Unsupported value: "Hex": supported values: "Auto", "Base64", "None", spec.data[0].remoteRef.key:
      Required value, spec.data[0].secretKey: Invalid value: "a b": spec.data[0].secretKey in body should match ''^[-._a-zA-Z0-9]+$'']'
    causes:
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Hex": supported values: "Auto", "Base64", "None"'
      field: spec.data[0].remoteRef.decodingStrategy
    - reason: FieldValueRequired
      message: Required value
      field: spec.data[0].remoteRef.key
    - reason: FieldValueInvalid
      message: 'Invalid value: "a b": spec.data[0].secretKey in body should match ''^[-._a-zA-Z0-9]+$'''
      field: spec.data[0].secretKey
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Vault": supported values: "SecretStore", "ClusterSecretStore"'
      field: spec.secretStoreRef.kind
    - reason: FieldValueInvalid
      message: 'Invalid value: "A": spec.secretStoreRef.name in body should match ''^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'''
      field: spec.secretStoreRef.name
