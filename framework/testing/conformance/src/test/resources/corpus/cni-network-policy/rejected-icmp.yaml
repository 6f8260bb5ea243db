do: create
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: icmp
    namespace: corpus
  spec:
    endpointSelector: {}
    ingress:
    - icmps:
      - fields:
        - type: 1000
        - type: Ping
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NetworkPolicy.cni.corpus.example "icmp" is invalid: spec.ingress[0].icmps[0].fields[1].type: Invalid value: "Ping": spec.ingress[0].icmps[0].fields[1].type
      in body should match ''^([0-9]{1,3}|EchoReply|EchoRequest)$'''
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "Ping": spec.ingress[0].icmps[0].fields[1].type in body should match ''^([0-9]{1,3}|EchoReply|EchoRequest)$'''
      field: spec.ingress[0].icmps[0].fields[1].type
