about: Patterns are any tree, also with nulls and odd keys.
do: create
object:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: pattern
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
answer:
  code: 201
  object:
    apiVersion: policy.corpus.example/v1
    kind: ClusterPolicy
    metadata:
      generation: 1
      name: pattern
    spec:
      admission: true
      background: true
      rules:
      - match:
          any:
          - resources:
              kinds:
              - Pod
        name: r
        validate:
          message: 'no'
          pattern:
            spec:
              containers:
              - =(securityContext):
                  ^(x): null
                image: '!*:latest'
      validationFailureAction: Audit
