do: create
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: plain
    namespace: corpus
  spec:
    project: default
    destination:
      server: https://kubernetes.default.svc
      namespace: x
    source:
      repoURL: https://git.corpus.example/a.git
      path: .
answer:
  code: 201
  object:
    apiVersion: gitops.corpus.example/v1
    kind: Application
    metadata:
      generation: 1
      name: plain
      namespace: corpus
    spec:
      destination:
        namespace: x
        server: https://kubernetes.default.svc
      project: default
      source:
        path: .
        repoURL: https://git.corpus.example/a.git
