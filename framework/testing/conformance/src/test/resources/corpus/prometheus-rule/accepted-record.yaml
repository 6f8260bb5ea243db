do: create
object:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: record
    namespace: corpus
  spec:
    groups:
    - name: g
      rules:
      - record: a:b
        expr: sum(x)
answer:
  code: 201
  object:
    apiVersion: watching2.corpus.example/v1
    kind: PrometheusRule
    metadata:
      generation: 1
      name: record
      namespace: corpus
    spec:
      groups:
      - name: g
        rules:
        - expr: sum(x)
          record: a:b
