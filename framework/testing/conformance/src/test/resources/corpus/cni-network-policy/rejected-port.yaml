do: create
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: port
    namespace: corpus
  spec:
    endpointSelector: {}
    ingress:
    - toPorts:
      - ports:
        - port: '-'
        - port: '70000'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NetworkPolicy.cni.corpus.example "port" is invalid: spec.ingress[0].toPorts[0].ports[0].port: Invalid value: "-": spec.ingress[0].toPorts[0].ports[0].port
      in body should match ''^(6553[0-5]|655[0-2][0-9]|65[0-4][0-9]{2}|6[0-4][0-9]{3}|[1-5][0-9]{4}|[0-9]{1,4})|([a-zA-Z0-9]-?)*[a-zA-Z](-?[a-zA-Z0-9])*$'''
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "-": spec.ingress[0].toPorts[0].ports[0].port in body should match ''^(6553[0-5]|655[0-2][0-9]|65[0-4][0-9]{2}|6[0-4][0-9]{3}|[1-5][0-9]{4}|[0-9]{1,4})|([a-zA-Z0-9]-?)*[a-zA-Z](-?[a-zA-Z0-9])*$'''
      field: spec.ingress[0].toPorts[0].ports[0].port
