do: create
object:
  apiVersion: machines.corpus.example/v1beta2
  kind: Machine
  metadata:
    name: kind
    namespace: corpus
  spec:
    clusterName: c
    bootstrap:
      configRef:
        apiGroup: ''
        kind: 9x
        name: n
    infrastructureRef:
      apiGroup: g
      kind: K
      name: n
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Machine.machines.corpus.example "kind" is invalid: [spec.bootstrap.configRef.apiGroup: Invalid value: "": spec.bootstrap.configRef.apiGroup
      in body should be at least 1 chars long, spec.bootstrap.configRef.kind: Invalid value: "9x": spec.bootstrap.configRef.kind in body should
      match ''^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$'']'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": spec.bootstrap.configRef.apiGroup in body should be at least 1 chars long'
      field: spec.bootstrap.configRef.apiGroup
    - reason: FieldValueInvalid
      message: 'Invalid value: "9x": spec.bootstrap.configRef.kind in body should match ''^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$'''
      field: spec.bootstrap.configRef.kind
