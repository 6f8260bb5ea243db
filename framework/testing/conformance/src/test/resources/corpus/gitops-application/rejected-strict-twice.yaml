do: create
query: fieldValidation=Strict
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: strict-twice
    namespace: corpus
  spec:
    project: default
    destination:
      server: https://kubernetes.default.svc
      namespace: x
    source:
      repoURL: u
      helm:
        valuesObject:
          anything: 1
        unknown: 1
  extra: 1
answer:
  code: 400
  status:
    reason: BadRequest
    message: 'Application in version "v1" cannot be handled as a Application: strict decoding error: unknown field "extra", unknown field "spec.source.helm.unknown"'
