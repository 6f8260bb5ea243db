do: create
object:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: groups-twice
    namespace: corpus
  spec:
    groups:
    - name: g
    - name: g
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PrometheusRule.watching2.corpus.example "groups-twice" is invalid: spec.groups[1]: Duplicate value: {"name":"g"}'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: {"name":"g"}'
      field: spec.groups[1]
