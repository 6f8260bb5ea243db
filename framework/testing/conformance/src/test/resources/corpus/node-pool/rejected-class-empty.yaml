do: create
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: class-empty
  spec:
    template:
      spec:
        nodeClassRef:
          group: ''
          kind: ''
          name: ''
        requirements:
        - key: kubernetes.io/arch
          operator: In
          values:
          - amd64
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NodePool.nodes.corpus.example "class-empty" is invalid: [spec.template.spec.nodeClassRef.group: Invalid value: "": group may not
      be empty, spec.template.spec.nodeClassRef.kind: Invalid value: "": kind may not be empty, spec.template.spec.nodeClassRef.name: Invalid
      value: "": name may not be empty]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": group may not be empty'
      field: spec.template.spec.nodeClassRef.group
    - reason: FieldValueInvalid
      message: 'Invalid value: "": kind may not be empty'
      field: spec.template.spec.nodeClassRef.kind
    - reason: FieldValueInvalid
      message: 'Invalid value: "": name may not be empty'
      field: spec.template.spec.nodeClassRef.name
