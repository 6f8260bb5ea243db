before:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: for-words
    namespace: corpus
  spec:
    groups:
    - name: g
      rules:
      - record: a
        expr: b
do: merge
object:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: for-words
    namespace: corpus
  spec:
    groups:
    - name: g
      rules:
      - alert: a
        expr: b
        for: a while
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PrometheusRule.watching2.corpus.example "for-words" is invalid: spec.groups[0].rules[0].for: Invalid value: "a while": spec.groups[0].rules[0].for
      in body should match ''^([0-9]+(ms|s|m|h))+$'''
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "a while": spec.groups[0].rules[0].for in body should match ''^([0-9]+(ms|s|m|h))+$'''
      field: spec.groups[0].rules[0].for
