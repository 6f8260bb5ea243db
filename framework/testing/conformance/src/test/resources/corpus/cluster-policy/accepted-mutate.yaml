before:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: mutate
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
object:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: mutate
  spec:
    rules:
    - name: m
      match: {}
      mutate:
        patchStrategicMerge:
          metadata:
            labels:
              +(a): b
    background: null
answer:
  code: 200
  object:
    apiVersion: policy.corpus.example/v1
    kind: ClusterPolicy
    metadata:
      generation: 2
      name: mutate
    spec:
      admission: true
      background: true
      rules:
      - match: {}
        mutate:
          patchStrategicMerge:
            metadata:
              labels:
                +(a): b
        name: m
      validationFailureAction: Audit
