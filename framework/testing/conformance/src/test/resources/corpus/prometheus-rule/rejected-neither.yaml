do: create
object:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: neither
    namespace: corpus
  spec:
    groups:
    - name: g
      rules:
      - expr: c
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PrometheusRule.watching2.corpus.example "neither" is invalid: [<nil>: Invalid value: "": "spec.groups[0].rules[0]" must validate
      one and only one schema (oneOf). Found none valid, spec.groups[0].rules[0].record: Required value]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.groups[0].rules[0]" must validate one and only one schema (oneOf). Found none valid'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.groups[0].rules[0].record
