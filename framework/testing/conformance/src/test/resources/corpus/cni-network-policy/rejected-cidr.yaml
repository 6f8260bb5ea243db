do: create
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: cidr
    namespace: corpus
  spec:
    endpointSelector: {}
    ingress:
    - fromCIDR:
      - 10.0.0.0
      - 10.0.0.0/33
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NetworkPolicy.cni.corpus.example "cidr" is invalid: [spec.ingress[0].fromCIDR[0]: Invalid value: "10.0.0.0": must be a CIDR, spec.ingress[0].fromCIDR[1]:
      Invalid value: "10.0.0.0/33": must be a CIDR]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "10.0.0.0": must be a CIDR'
      field: spec.ingress[0].fromCIDR[0]
    - reason: FieldValueInvalid
      message: 'Invalid value: "10.0.0.0/33": must be a CIDR'
      field: spec.ingress[0].fromCIDR[1]
