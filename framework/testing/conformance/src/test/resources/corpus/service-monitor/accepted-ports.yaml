do: create
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: ports
    namespace: corpus
  spec:
    selector:
      matchLabels:
        app: x
    endpoints:
    - port: web
    - targetPort: 8080
    - targetPort: metrics
      params:
        match:
        - a
        - b
        x: []
answer:
  code: 201
  object:
    apiVersion: watching.corpus.example/v1
    kind: ServiceMonitor
    metadata:
      generation: 1
      name: ports
      namespace: corpus
    spec:
      endpoints:
      - port: web
      - targetPort: 8080
      - params:
          match:
          - a
          - b
          x: []
        targetPort: metrics
      selector:
        matchLabels:
          app: x
