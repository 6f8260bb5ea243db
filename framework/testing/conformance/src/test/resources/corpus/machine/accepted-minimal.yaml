do: create
object:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: minimal
    namespace: corpus
  spec:
    clusterName: c
    bootstrap:
      dataSecretName: b
    infrastructureRef:
      apiGroup: g
      kind: K
      name: n
answer:
  code: 201
  object:
    apiVersion: machines.corpus.example/v1beta2
    kind: Machine
    metadata:
      generation: 1
      name: minimal
      namespace: corpus
    spec:
      bootstrap:
        dataSecretName: b
      clusterName: c
      infrastructureRef:
        apiGroup: g
        kind: K
        name: n
