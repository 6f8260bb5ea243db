do: create
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: history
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
    history:
    - id: 1
      deployedAt: 1 January
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Application.gitops.corpus.example "history" is invalid: status.history[0].deployedAt: Invalid value: "1 January": status.history[0].deployedAt
      in body must be of type date-time: "1 January"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "1 January": status.history[0].deployedAt in body must be of type date-time: "1 January"'
      field: status.history[0].deployedAt
