about: Converting the key fails while the rule runs.
do: create
object:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: port-word
    namespace: corpus
  spec:
    selector:
      matchLabels:
        app: x
    portLevelMtls:
      http:
        mode: DISABLE
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PeerAuthentication.servicemesh2.corpus.example "port-word" is invalid: spec.portLevelMtls: Invalid value: "object": type conversion
      error from ''string'' to ''int'' evaluating rule: port must be between 1-65535'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "object": type conversion error from ''string'' to ''int'' evaluating rule: port must be between 1-65535'
      field: spec.portLevelMtls
