about: 'The selector is atomic: what apply says replaces all of it.'
before:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: selector-replaced
    namespace: corpus
  spec:
    selector:
      matchLabels:
        a: b
    endpoints: []
do: merge
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: selector-replaced
    namespace: corpus
  spec:
    selector:
      matchLabels: null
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
      name: selector-replaced
      namespace: corpus
    spec:
      endpoints: []
      selector:
        matchExpressions:
        - key: a
          operator: Exists
