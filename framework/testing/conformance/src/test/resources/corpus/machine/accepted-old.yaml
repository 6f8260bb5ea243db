do: create
object:
  apiVersion: machines.corpus.example/v1beta1
  kind: Machine
  metadata:
    name: old
    namespace: corpus
  spec:
    clusterName: c
    bootstrap:
      dataSecretName: b
    infrastructureRef:
      apiGroup: g
      kind: K
      name: n
    nodeDrainTimeout: 10s
readAs: v1beta2
answer:
  code: 201
  warnings:
  - machines.corpus.example/v1beta1 Machine is deprecated; use machines.corpus.example/v1beta2 Machine
  object:
    apiVersion: machines.corpus.example/v1beta1
    kind: Machine
    metadata:
      generation: 1
      name: old
      namespace: corpus
    spec:
      bootstrap:
        dataSecretName: b
      clusterName: c
      infrastructureRef:
        apiGroup: g
        kind: K
        name: n
  read:
    code: 200
    object:
      apiVersion: machines.corpus.example/v1beta2
      kind: Machine
      metadata:
        generation: 1
        name: old
        namespace: corpus
      spec:
        bootstrap:
          dataSecretName: b
        clusterName: c
        infrastructureRef:
          apiGroup: g
          kind: K
          name: n
