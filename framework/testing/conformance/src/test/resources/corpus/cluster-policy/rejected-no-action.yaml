do: create
object:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: no-action
  spec:
    rules:
    - name: x
      match: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterPolicy.policy.corpus.example "no-action" is invalid: spec.rules[0]: Invalid value: one of validate, mutate and generate'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: one of validate, mutate and generate'
      field: spec.rules[0]
