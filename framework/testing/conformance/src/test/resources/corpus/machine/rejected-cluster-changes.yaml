before:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: cluster-changes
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
    name: cluster-changes
    namespace: corpus
  spec:
    clusterName: d
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Machine.machines.corpus.example "cluster-changes" is invalid: spec.clusterName: Forbidden: clusterName is immutable'
    causes:
    - reason: FieldValueForbidden
      message: 'Forbidden: clusterName is immutable'
      field: spec.clusterName
