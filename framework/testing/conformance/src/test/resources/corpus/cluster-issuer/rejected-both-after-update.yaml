before:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: both-after-update
  spec:
    selfSigned: {}
do: merge
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: both-after-update
  spec:
    ca:
      secretName: ca
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterIssuer.pki2.corpus.example "both-after-update" is invalid: <nil>: Invalid value: "": "spec" must validate one and only one
      schema (oneOf). Found 2 valid alternatives'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
