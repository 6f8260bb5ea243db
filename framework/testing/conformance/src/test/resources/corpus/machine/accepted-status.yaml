before:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: status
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
subresource: status
object:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: status
    namespace: corpus
  status:
    phase: Running
    addresses:
    - type: InternalIP
      address: 10.0.0.1
answer:
  code: 200
  object:
    apiVersion: machines.corpus.example/v1beta2
    kind: Machine
    metadata:
      generation: 1
      name: status
      namespace: corpus
    spec:
      bootstrap:
        dataSecretName: b
      clusterName: c
      infrastructureRef:
        apiGroup: g
        kind: K
        name: n
    status:
      addresses:
      - address: 10.0.0.1
        type: InternalIP
      phase: Running
