before:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: options
    namespace: corpus
  spec:
    project: default
    destination:
      server: https://kubernetes.default.svc
      namespace: x
    source:
      repoURL: https://git.corpus.example/a.git
      path: .
do: merge
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: options
    namespace: corpus
  spec:
    source:
      kustomize:
        patches:
        - options:
            a: 'true'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Application.gitops.corpus.example "options" is invalid: spec.source.kustomize.patches[0].options.a: Invalid value: "string": spec.source.kustomize.patches[0].options.a
      in body must be of type boolean: "string"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.source.kustomize.patches[0].options.a in body must be of type boolean: "string"'
      field: spec.source.kustomize.patches[0].options.a
