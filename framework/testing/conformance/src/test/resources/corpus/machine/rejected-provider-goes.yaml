before:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: provider-goes
    namespace: corpus
  spec:
    clusterName: c
    bootstrap:
      dataSecretName: b
    infrastructureRef:
      apiGroup: g
      kind: K
      name: n
    providerID: x://1
do: merge
object:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: provider-goes
    namespace: corpus
  spec:
    providerID: null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Machine.machines.corpus.example "provider-goes" is invalid: spec.providerID: Invalid value: providerID was x://1 and stays so'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: providerID was x://1 and stays so'
      field: spec.providerID
