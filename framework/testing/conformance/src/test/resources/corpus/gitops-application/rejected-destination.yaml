do: create
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: destination
    namespace: corpus
  spec:
    project: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Application.gitops.corpus.example "destination" is invalid: spec.destination: Required value'
    causes:
    - reason: FieldValueRequired
      message: Required value
      field: spec.destination
