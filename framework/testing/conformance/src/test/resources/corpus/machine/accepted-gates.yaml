do: create
object:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: gates
    namespace: corpus
  spec:
    clusterName: c
    bootstrap:
      dataSecretName: b
    infrastructureRef:
      apiGroup: g
      kind: K
      name: n
    readinessGates:
    - conditionType: a.b/C
    - conditionType: D
      polarity: Negative
    taints:
    - key: a
      effect: NoSchedule
      propagation: Always
    - key: a
      effect: NoExecute
      propagation: Always
answer:
  code: 201
  object:
    apiVersion: machines.corpus.example/v1beta2
    kind: Machine
    metadata:
      generation: 1
      name: gates
      namespace: corpus
    spec:
      bootstrap:
        dataSecretName: b
      clusterName: c
      infrastructureRef:
        apiGroup: g
        kind: K
        name: n
      readinessGates:
      - conditionType: a.b/C
      - conditionType: D
        polarity: Negative
      taints:
      - effect: NoSchedule
        key: a
        propagation: Always
      - effect: NoExecute
        key: a
        propagation: Always
