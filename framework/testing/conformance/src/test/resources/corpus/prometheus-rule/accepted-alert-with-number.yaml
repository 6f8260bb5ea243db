do: create
object:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: alert-with-number
    namespace: corpus
  spec:
    groups:
    - name: g
      rules:
      - alert: A
        expr: 1
        for: 5m
        labels:
          severity: page
answer:
  code: 201
  object:
    apiVersion: watching2.corpus.example/v1
    kind: PrometheusRule
    metadata:
      generation: 1
      name: alert-with-number
      namespace: corpus
    spec:
      groups:
      - name: g
        rules:
        - alert: A
          expr: 1
          for: 5m
          labels:
            severity: page
