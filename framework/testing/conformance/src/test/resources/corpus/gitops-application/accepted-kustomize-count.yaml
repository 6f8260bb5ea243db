do: create
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: kustomize-count
    namespace: corpus
  spec:
    project: default
    destination:
      server: https://kubernetes.default.svc
      namespace: x
    source:
      repoURL: u
      kustomize:
        replicas:
        - name: a
          count: 3
        - name: b
          count: '4'
        patches:
        - options:
            allowNameChange: true
answer:
  code: 201
  object:
    apiVersion: gitops.corpus.example/v1
    kind: Application
    metadata:
      generation: 1
      name: kustomize-count
      namespace: corpus
    spec:
      destination:
        namespace: x
        server: https://kubernetes.default.svc
      project: default
      source:
        kustomize:
          patches:
          - options:
              allowNameChange: true
          replicas:
          - count: 3
            name: a
          - count: '4'
            name: b
        repoURL: u
