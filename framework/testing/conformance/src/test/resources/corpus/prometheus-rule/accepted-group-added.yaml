before:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: group-added
    namespace: corpus
  spec:
    groups:
    - name: g
      rules:
      - record: a
        expr: b
do: apply
object:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: group-added
    namespace: corpus
  spec:
    groups:
    - name: h
      interval: 1m
answer:
  code: 200
  object:
    apiVersion: watching2.corpus.example/v1
    kind: PrometheusRule
    metadata:
      generation: 2
      name: group-added
      namespace: corpus
    spec:
      groups:
      - name: g
        rules:
        - expr: b
          record: a
      - interval: 1m
        name: h
