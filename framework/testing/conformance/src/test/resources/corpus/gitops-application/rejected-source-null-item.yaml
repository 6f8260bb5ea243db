do: create
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: source-null-item
    namespace: corpus
  spec:
    project: default
    destination:
      server: https://kubernetes.default.svc
      namespace: x
    source:
      repoURL: https://git.corpus.example/a.git
      path: .
    sources:
    - null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Application.gitops.corpus.example "source-null-item" is invalid: spec.sources[0]: Invalid value: "null": spec.sources[0] in body
      must be of type object: "null"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "null": spec.sources[0] in body must be of type object: "null"'
      field: spec.sources[0]
