before:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: selector-forced
    namespace: corpus
  spec:
    selector:
      matchLabels:
        a: b
    endpoints: []
do: apply
query: force=true
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: selector-forced
    namespace: corpus
  spec:
    selector:
      matchExpressions:
      - key: a
        operator: Exists
answer:
  code: 200
  object:
    apiVersion: watching.corpus.example/v1
    kind: ServiceMonitor
    metadata:
      generation: 2
      name: selector-forced
      namespace: corpus
    spec:
      endpoints: []
      selector:
        matchExpressions:
        - key: a
          operator: Exists
