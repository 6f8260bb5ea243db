do: create
object:
  apiVersion: secrets.corpus.example/v1alpha1
  kind: ExternalSecret
  metadata:
    name: unserved
    namespace: corpus
  spec:
    x: y
answer:
  code: 404
  raw: |
    404 page not found
