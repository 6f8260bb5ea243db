do: create
object:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: labels-number
    namespace: corpus
  spec:
    groups:
    - name: g
      rules:
      - record: a
        expr: b
        labels:
          a: 1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PrometheusRule.watching2.corpus.example "labels-number" is invalid: spec.groups[0].rules[0].labels.a: Invalid value: "integer":
      spec.groups[0].rules[0].labels.a in body must be of type string: "integer"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.groups[0].rules[0].labels.a in body must be of type string: "integer"'
      field: spec.groups[0].rules[0].labels.a
