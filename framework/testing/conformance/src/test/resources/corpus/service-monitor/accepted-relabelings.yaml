do: create
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: relabelings
    namespace: corpus
  spec:
    selector: {}
    endpoints:
    - relabelings:
      - sourceLabels:
        - __a
        targetLabel: b
        regex: (.*)
        replacement: $1
      - action: Drop
      interval: 1m30s
      basicAuth:
        username:
          key: u
        password:
          key: p
          name: s
    namespaceSelector:
      any: true
    bodySizeLimit: 10MiB
answer:
  code: 201
  object:
    apiVersion: watching.corpus.example/v1
    kind: ServiceMonitor
    metadata:
      generation: 1
      name: relabelings
      namespace: corpus
    spec:
      bodySizeLimit: 10MiB
      endpoints:
      - basicAuth:
          password:
            key: p
            name: s
          username:
            key: u
        interval: 1m30s
        relabelings:
        - action: replace
          regex: (.*)
          replacement: $1
          sourceLabels:
          - __a
          targetLabel: b
        - action: Drop
      namespaceSelector:
        any: true
      selector: {}
