do: create
object:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: context
  spec:
    rules:
    - name: c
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
        variable:
          value:
          - 1
          - null
          default: null
      - name: b
        apiCall:
          urlPath: /x
      preconditions:
      - key: a
        value: 1
answer:
  code: 201
  object:
    apiVersion: policy.corpus.example/v1
    kind: ClusterPolicy
    metadata:
      generation: 1
      name: context
    spec:
      admission: true
      background: true
      rules:
      - context:
        - name: a
          variable:
            value:
            - 1
            - null
        - apiCall:
            method: GET
            urlPath: /x
          name: b
        match:
          any:
          - resources:
              kinds:
              - Pod
        name: c
        preconditions:
        - key: a
          value: 1
        validate:
          message: 'no'
          pattern:
            spec:
              containers:
              - =(securityContext):
                  ^(x): null
                image: '!*:latest'
      validationFailureAction: Audit
