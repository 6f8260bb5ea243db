do: create
object:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: value-missing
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
      context:
      - name: b
        apiCall:
          data:
          - key: k
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterPolicy.policy.corpus.example "value-missing" is invalid: [spec.rules[0].context[0].apiCall.data[0].value: Required value,
      <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
      validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.rules[0].context[0].apiCall.data[0].value
