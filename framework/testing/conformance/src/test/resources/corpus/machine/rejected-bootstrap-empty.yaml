do: create
object:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: bootstrap-empty
    namespace: corpus
  spec:
    clusterName: c
    bootstrap: {}
    infrastructureRef:
      apiGroup: g
      kind: K
      name: n
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Machine.machines.corpus.example "bootstrap-empty" is invalid: spec.bootstrap: Invalid value: 0: spec.bootstrap in body should have
      at least 1 properties'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.bootstrap in body should have at least 1 properties'
      field: spec.bootstrap
