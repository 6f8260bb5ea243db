before:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: provider-set
    namespace: corpus
  spec:
    clusterName: c
    bootstrap:
      dataSecretName: b
    infrastructureRef:
      apiGroup: g
      kind: K
      name: n
do: merge
object:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: provider-set
    namespace: corpus
  spec:
    providerID: x://1
answer:
  code: 200
  object:
    apiVersion: machines.corpus.example/v1beta2
    kind: Machine
    metadata:
      generation: 2
      name: provider-set
      namespace: corpus
    spec:
      bootstrap:
        dataSecretName: b
      clusterName: c
      infrastructureRef:
        apiGroup: g
        kind: K
        name: n
      providerID: x://1
