do: create
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: bundle-not-base64
  spec:
    vault:
      server: v
      path: p
      caBundle: '%%%'
      auth:
        kubernetes:
          role: r
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterIssuer.pki2.corpus.example "bundle-not-base64" is invalid: [spec.vault.caBundle: Invalid value: "%%%": spec.vault.caBundle
      in body must be of type byte: "%%%", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
      correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "%%%": spec.vault.caBundle in body must be of type byte: "%%%"'
      field: spec.vault.caBundle
