before:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: status-count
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
do: merge
subresource: status
object:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: status-count
  status:
    rulecount:
      mutate: 1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterPolicy.policy.corpus.example "status-count" is invalid: [status.rulecount.validate: Required value, status.rulecount.generate:
      Required value, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing
      errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: status.rulecount.generate
    - reason: FieldValueRequired
      message: Required value
      field: status.rulecount.validate
