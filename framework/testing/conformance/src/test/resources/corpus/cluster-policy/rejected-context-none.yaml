do: create
object:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: context-none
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
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterPolicy.policy.corpus.example "context-none" is invalid: [<nil>: Invalid value: "": "spec.rules[0].context[0]" must validate
      one and only one schema (oneOf). Found none valid, spec.rules[0].context[0].configMap: Required value, <nil>: Invalid value: null: some
      validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.rules[0].context[0]" must validate one and only one schema (oneOf). Found none valid'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.rules[0].context[0].configMap
