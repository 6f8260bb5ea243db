do: create
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: vault
  spec:
    vault:
      server: v
      path: p
      caBundle: YWJj
      auth:
        kubernetes:
          role: r
answer:
  code: 201
  object:
    apiVersion: pki2.corpus.example/v1
    kind: ClusterIssuer
    metadata:
      generation: 1
      name: vault
    spec:
      vault:
        auth:
          kubernetes:
            role: r
        caBundle: YWJj
        path: p
        server: v
