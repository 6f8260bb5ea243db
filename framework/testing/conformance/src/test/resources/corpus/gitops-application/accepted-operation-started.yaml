before:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: operation-started
    namespace: corpus
  spec:
    project: default
    destination:
      server: https://kubernetes.default.svc
      namespace: x
    source:
      repoURL: https://git.corpus.example/a.git
      path: .
do: json
version: v1
patch:
- op: add
  path: /operation
  value:
    initiatedBy:
      username: me
      email: x
- op: replace
  path: /spec/project
  value: other
answer:
  code: 200
  warnings:
  - unknown field "operation.initiatedBy.email"
  object:
    apiVersion: gitops.corpus.example/v1
    kind: Application
    metadata:
      generation: 2
      name: operation-started
      namespace: corpus
    operation:
      initiatedBy:
        username: me
    spec:
      destination:
        namespace: x
        server: https://kubernetes.default.svc
      project: other
      source:
        path: .
        repoURL: https://git.corpus.example/a.git
