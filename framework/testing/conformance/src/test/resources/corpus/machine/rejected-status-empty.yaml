before:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: status-empty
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
    name: status-empty
    namespace: corpus
  status: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Machine.machines.corpus.example "status-empty" is invalid: status: Invalid value: 0:  in body should have at least 1 properties'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 0:  in body should have at least 1 properties'
      field: status
