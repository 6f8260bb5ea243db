do: create
object:
  apiVersion: watching2.corpus.example/v1
  kind: PrometheusRule
  metadata:
    name: strategy-word
    namespace: corpus
  spec:
    groups:
    - name: g
      partial_response_strategy: stop
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PrometheusRule.watching2.corpus.example "strategy-word" is invalid: spec.groups[0].partial_response_strategy: Invalid value: "stop":
      spec.groups[0].partial_response_strategy in body should match ''^(?i)(abort|warn)?$'''
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "stop": spec.groups[0].partial_response_strategy in body should match ''^(?i)(abort|warn)?$'''
      field: spec.groups[0].partial_response_strategy
