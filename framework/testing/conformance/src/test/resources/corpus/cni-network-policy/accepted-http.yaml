before:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: http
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
    name: http
    namespace: corpus
  spec:
    ingress:
    - toPorts:
      - ports:
        - port: '80'
          protocol: TCP
        - port: http
        rules:
          http:
          - path: /a
answer:
  code: 200
  object:
    apiVersion: cni.corpus.example/v1
    kind: NetworkPolicy
    metadata:
      generation: 2
      name: http
      namespace: corpus
    spec:
      endpointSelector: {}
      ingress:
      - toPorts:
        - ports:
          - port: '80'
            protocol: TCP
          - port: http
          rules:
            http:
            - path: /a
