do: create
object:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: names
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
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterPolicy.policy.corpus.example "names" is invalid: spec.rules: Invalid value: names of rules are unique'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: names of rules are unique'
      field: spec.rules
