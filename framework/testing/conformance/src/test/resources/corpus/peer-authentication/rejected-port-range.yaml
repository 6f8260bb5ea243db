do: create
object:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: port-range
    namespace: corpus
  spec:
    selector:
      matchLabels:
        app: x
    portLevelMtls:
      '70000':
        mode: DISABLE
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PeerAuthentication.servicemesh2.corpus.example "port-range" is invalid: spec.portLevelMtls: Invalid value: port must be between
      1-65535'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: port must be between 1-65535'
      field: spec.portLevelMtls
