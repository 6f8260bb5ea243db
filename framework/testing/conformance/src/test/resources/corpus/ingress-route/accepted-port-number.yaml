do: create
object:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: port-number
    namespace: corpus
  spec:
    routes:
    - match: Host(`a`)
      kind: Rule
      services:
      - name: a
        port: 80
      - name: b
        port: http
        healthCheck:
          interval: 10
          timeout: 3s
answer:
  code: 201
  object:
    apiVersion: routes.corpus.example/v1
    kind: IngressRoute
    metadata:
      generation: 1
      name: port-number
      namespace: corpus
    spec:
      routes:
      - kind: Rule
        match: Host(`a`)
        services:
        - name: a
          port: 80
        - healthCheck:
            interval: 10
            timeout: 3s
          name: b
          port: http
