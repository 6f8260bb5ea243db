do: create
object:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: strategy
    namespace: corpus
  spec:
    groups:
    - name: g
      partial_response_strategy: WARN
    - name: h
answer:
  code: 201
  object:
    apiVersion: watching2.corpus.example/v1
    kind: PrometheusRule
    metadata:
      generation: 1
      name: strategy
      namespace: corpus
    spec:
      groups:
      - name: g
        partial_response_strategy: WARN
      - name: h
