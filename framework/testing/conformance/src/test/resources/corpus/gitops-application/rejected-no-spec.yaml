do: create
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: no-spec
    namespace: corpus
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Application.gitops.corpus.example "no-spec" is invalid: spec: Required value'
    causes:
    - reason: FieldValueRequired
      message: Required value
      field: spec
