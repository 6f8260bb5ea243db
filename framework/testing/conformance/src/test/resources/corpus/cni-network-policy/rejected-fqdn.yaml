before:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: fqdn
    namespace: corpus
  spec:
    endpointSelector: {}
    ingress:
    - {}
do: merge
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: fqdn
    namespace: corpus
  spec:
    egress:
    - toFQDNs:
      - matchName: a b
      - {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NetworkPolicy.cni.corpus.example "fqdn" is invalid: [spec.egress[0].toFQDNs[0].matchName: Invalid value: "a b": spec.egress[0].toFQDNs[0].matchName
      in body should match ''^([-a-zA-Z0-9_]+[.]?)+$'', <nil>: Invalid value: "": "spec.egress[0].toFQDNs[1]" must validate one and only one schema
      (oneOf). Found none valid, spec.egress[0].toFQDNs[1].matchName: Required value, <nil>: Invalid value: null: some validation rules were not
      checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.egress[0].toFQDNs[1]" must validate one and only one schema (oneOf). Found none valid'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "a b": spec.egress[0].toFQDNs[0].matchName in body should match ''^([-a-zA-Z0-9_]+[.]?)+$'''
      field: spec.egress[0].toFQDNs[0].matchName
    - reason: FieldValueRequired
      message: Required value
      field: spec.egress[0].toFQDNs[1].matchName
