do: create
object:
  apiVersion: messaging.corpus.example/v1
  kind: Topic
  metadata:
    name: listeners
    namespace: corpus
  spec:
    listeners:
    - name: plain
      port: 9092
      type: internal
    - name: tls
      port: 9093
      type: route
      tls: true
      authentication:
        type: oauth
        clientId: c
answer:
  code: 201
  object:
    apiVersion: messaging.corpus.example/v1
    kind: Topic
    metadata:
      generation: 1
      name: listeners
      namespace: corpus
    spec:
      listeners:
      - name: plain
        port: 9092
        tls: false
        type: internal
      - authentication:
          clientId: c
          type: oauth
        name: tls
        port: 9093
        tls: true
        type: route
