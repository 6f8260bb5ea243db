do: create
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: two-chosen
  spec:
    selfSigned: {}
    ca:
      secretName: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterIssuer.pki2.corpus.example "two-chosen" is invalid: <nil>: Invalid value: "": "spec" must validate one and only one schema
      (oneOf). Found 2 valid alternatives'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
