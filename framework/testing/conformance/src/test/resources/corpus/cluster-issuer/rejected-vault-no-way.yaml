do: create
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: vault-no-way
  spec:
    vault:
      server: v
      path: p
      auth: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterIssuer.pki2.corpus.example "vault-no-way" is invalid: spec.vault.auth: Invalid value: 0: spec.vault.auth in body should have
      at least 1 properties'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.vault.auth in body should have at least 1 properties'
      field: spec.vault.auth
