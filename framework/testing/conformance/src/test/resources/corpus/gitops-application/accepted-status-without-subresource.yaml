do: create
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: status-without-subresource
    namespace: corpus
  spec:
    project: default
    destination:
      server: https://kubernetes.default.svc
      namespace: x
    source:
      repoURL: https://git.corpus.example/a.git
      path: .
  status:
    sync:
      status: Synced
      color: green
    history:
    - id: 1
      deployedAt: '2026-01-01T00:00:00Z'
  operation:
    sync:
      syncStrategy:
        hook: {}
      resources: []
answer:
  code: 201
  warnings:
  - unknown field "status.sync.color"
  object:
    apiVersion: gitops.corpus.example/v1
    kind: Application
    metadata:
      generation: 1
      name: status-without-subresource
      namespace: corpus
    operation:
      sync:
        resources: []
        syncStrategy:
          hook: {}
    spec:
      destination:
        namespace: x
        server: https://kubernetes.default.svc
      project: default
      source:
        path: .
        repoURL: https://git.corpus.example/a.git
    status:
      history:
      - deployedAt: '2026-01-01T00:00:00Z'
        id: 1
      sync:
        status: Synced
