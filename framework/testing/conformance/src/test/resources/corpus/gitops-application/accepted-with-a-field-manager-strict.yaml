do: create
query: fieldValidation=Warn
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: with-a-field-manager-strict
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
  code: 201
  warnings:
  - unknown field "extra"
  - unknown field "spec.source.helm.unknown"
  object:
    apiVersion: gitops.corpus.example/v1
    kind: Application
    metadata:
      generation: 1
      name: with-a-field-manager-strict
      namespace: corpus
    spec:
      destination:
        namespace: x
        server: https://kubernetes.default.svc
      project: default
      source:
        helm:
          valuesObject:
            anything: 1
        repoURL: u
