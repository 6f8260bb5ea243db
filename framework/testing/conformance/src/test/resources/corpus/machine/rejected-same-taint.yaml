do: create
object:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: same-taint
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
    - key: a
      effect: NoSchedule
      propagation: Always
    - key: a
      effect: NoSchedule
      propagation: OnInitialization
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Machine.machines.corpus.example "same-taint" is invalid: spec.taints[1]: Duplicate value: {"effect":"NoSchedule","key":"a"}'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: {"effect":"NoSchedule","key":"a"}'
      field: spec.taints[1]
