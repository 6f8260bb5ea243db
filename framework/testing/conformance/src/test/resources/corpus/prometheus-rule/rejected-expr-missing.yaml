do: create
object:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: expr-missing
    namespace: corpus
  spec:
    groups:
    - name: g
      rules:
      - alert: c
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PrometheusRule.watching2.corpus.example "expr-missing" is invalid: spec.groups[0].rules[0].expr: Required value'
    causes:
    - reason: FieldValueRequired
      message: Required value
      field: spec.groups[0].rules[0].expr
