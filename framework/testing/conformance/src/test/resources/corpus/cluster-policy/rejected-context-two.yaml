do: create
object:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: context-two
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
      - name: a
        variable: {}
        configMap:
          name: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterPolicy.policy.corpus.example "context-two" is invalid: <nil>: Invalid value: "": "spec.rules[0].context[0]" must validate
      one and only one schema (oneOf). Found 2 valid alternatives'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.rules[0].context[0]" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
