do: create
object:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: ports-without-selector
    namespace: corpus
  spec:
    portLevelMtls:
      '80': {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PeerAuthentication.servicemesh2.corpus.example "ports-without-selector" is invalid: spec: Invalid value: portLevelMtls requires
      selector'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: portLevelMtls requires selector'
      field: spec
