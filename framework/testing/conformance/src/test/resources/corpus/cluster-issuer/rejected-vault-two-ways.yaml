do: create
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: vault-two-ways
  spec:
    vault:
      server: v
      path: p
      auth:
        kubernetes:
          role: r
        appRole:
          path: p
          roleId: r
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterIssuer.pki2.corpus.example "vault-two-ways" is invalid: [spec.vault.auth: Too many: 2: must have at most 1 item, <nil>: Invalid
      value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTooMany
      message: 'Too many: 2: must have at most 1 item'
      field: spec.vault.auth
