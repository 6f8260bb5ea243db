before:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: old-cluster-changes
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
  apiVersion: machines.corpus.example/v1beta1
  kind: Machine
  metadata:
    name: old-cluster-changes
    namespace: corpus
  spec:
    clusterName: d
answer:
  code: 422
  warnings:
  - machines.corpus.example/v1beta1 Machine is deprecated; use machines.corpus.example/v1beta2 Machine
  status:
    reason: Invalid
    message: 'Machine.machines.corpus.example "old-cluster-changes" is invalid: spec.clusterName: Forbidden: clusterName is immutable'
    causes:
    - reason: FieldValueForbidden
      message: 'Forbidden: clusterName is immutable'
      field: spec.clusterName
