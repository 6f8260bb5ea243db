do: create
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: both-rules
    namespace: corpus
  spec:
    endpointSelector: {}
    ingress:
    - toPorts:
      - rules:
          http: []
          kafka: []
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NetworkPolicy.cni.corpus.example "both-rules" is invalid: <nil>: Invalid value: "": "spec.ingress[0].toPorts[0].rules" must validate
      one and only one schema (oneOf). Found 2 valid alternatives'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.ingress[0].toPorts[0].rules" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
