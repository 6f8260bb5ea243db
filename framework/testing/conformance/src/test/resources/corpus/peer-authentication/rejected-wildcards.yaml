do: create
object:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: wildcards
    namespace: corpus
  spec:
    selector:
      matchLabels:
        a*: b
        c: '*'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PeerAuthentication.servicemesh2.corpus.example "wildcards" is invalid: [spec.selector.matchLabels: Invalid value: wildcard not allowed
      in label key match, spec.selector.matchLabels[c]: Invalid value: "*": wildcard not allowed in label value match]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: wildcard not allowed in label key match'
      field: spec.selector.matchLabels
    - reason: FieldValueInvalid
      message: 'Invalid value: "*": wildcard not allowed in label value match'
      field: spec.selector.matchLabels[c]
