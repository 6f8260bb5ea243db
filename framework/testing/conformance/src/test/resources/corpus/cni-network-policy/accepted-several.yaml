do: create
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: several
    namespace: corpus
  specs:
  - endpointSelector: {}
    ingress:
    - {}
  - nodeSelector: {}
    egress:
    - toFQDNs:
      - matchName: a.b
      - matchPattern: '*.c'
answer:
  code: 201
  object:
    apiVersion: cni.corpus.example/v1
    kind: NetworkPolicy
    metadata:
      generation: 1
      name: several
      namespace: corpus
    specs:
    - endpointSelector: {}
      ingress:
      - {}
    - egress:
      - toFQDNs:
        - matchName: a.b
        - matchPattern: '*.c'
      nodeSelector: {}
