do: create
object:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: both
    namespace: corpus
  spec:
    groups:
    - name: g
      rules:
      - record: a
        alert: b
        expr: c
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PrometheusRule.watching2.corpus.example "both" is invalid: <nil>: Invalid value: "": "spec.groups[0].rules[0]" must validate one
      and only one schema (oneOf). Found 2 valid alternatives'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.groups[0].rules[0]" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
