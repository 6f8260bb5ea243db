do: create
object:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: two-actions
  spec:
    rules:
    - name: r
      match:
        any:
        - resources:
            kinds:
            - Pod
      validate:
        message: 'no'
        pattern:
          spec:
            containers:
            - image: '!*:latest'
              =(securityContext):
                ^(x): null
      mutate: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterPolicy.policy.corpus.example "two-actions" is invalid: spec.rules[0]: Invalid value: one of validate, mutate and generate'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: one of validate, mutate and generate'
      field: spec.rules[0]
