do: create
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: acme-formats
  spec:
    acme:
      server: http://x y
      email: nobody
      privateKeySecretRef:
        name: k
      solvers:
      - selector: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterIssuer.pki2.corpus.example "acme-formats" is invalid: [spec.acme.privateKeySecretRef.key: Required value, spec.acme.server:
      Invalid value: "http://x y": spec.acme.server in body should match ''^https://'', spec.acme.server: Invalid value: "http://x y": spec.acme.server
      in body must be of type uri: "http://x y", spec.acme.email: Invalid value: "nobody": spec.acme.email in body must be of type email: "nobody",
      <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
      validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "nobody": spec.acme.email in body must be of type email: "nobody"'
      field: spec.acme.email
    - reason: FieldValueRequired
      message: Required value
      field: spec.acme.privateKeySecretRef.key
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "http://x y": spec.acme.server in body must be of type uri: "http://x y"'
      field: spec.acme.server
    - reason: FieldValueInvalid
      message: 'Invalid value: "http://x y": spec.acme.server in body should match ''^https://'''
      field: spec.acme.server
