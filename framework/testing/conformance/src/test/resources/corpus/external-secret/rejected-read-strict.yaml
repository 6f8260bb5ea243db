do: create
query: fieldValidation=Strict
object:
  apiVersion: secrets.corpus.example/v1beta1
  kind: ExternalSecret
  metadata:
    name: read-strict
    namespace: corpus
  spec:
    refreshPolicy: OnChange
answer:
  code: 400
  warnings:
  - secrets.corpus.example/v1beta1 ExternalSecret is deprecated; use secrets.corpus.example/v1 ExternalSecret
  status:
    reason: BadRequest
    message: 'ExternalSecret in version "v1beta1" cannot be handled as a ExternalSecret: strict decoding error: unknown field "spec.refreshPolicy"'
