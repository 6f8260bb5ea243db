do: create
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: two-selectors
    namespace: corpus
  spec:
    endpointSelector: {}
    ingress:
    - {}
    nodeSelector: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NetworkPolicy.cni.corpus.example "two-selectors" is invalid: <nil>: Invalid value: "": "spec" must validate one and only one schema
      (oneOf). Found 2 valid alternatives'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
