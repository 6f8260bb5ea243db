do: create
object:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: taint
    namespace: corpus
  spec:
    clusterName: c
    bootstrap:
      dataSecretName: b
    infrastructureRef:
      apiGroup: g
      kind: K
      name: n
    taints:
    - key: node.kubernetes.io/x
      effect: NoSchedule
      propagation: Always
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Machine.machines.corpus.example "taint" is invalid: spec.taints[0].key: Invalid value: "node.kubernetes.io/x": that taint is not
      for machines'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "node.kubernetes.io/x": that taint is not for machines'
      field: spec.taints[0].key
