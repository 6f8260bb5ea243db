before:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: becomes-ca
  spec:
    selfSigned: {}
do: merge
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: becomes-ca
  spec:
    selfSigned: null
    ca:
      secretName: ca
answer:
  code: 200
  object:
    apiVersion: pki2.corpus.example/v1
    kind: ClusterIssuer
    metadata:
      generation: 2
      name: becomes-ca
    spec:
      ca:
        secretName: ca
