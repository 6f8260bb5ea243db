do: create
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: self-signed
  spec:
    selfSigned: {}
answer:
  code: 201
  object:
    apiVersion: pki2.corpus.example/v1
    kind: ClusterIssuer
    metadata:
      generation: 1
      name: self-signed
    spec:
      selfSigned: {}
