before:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: class-changes
  spec:
    template:
      spec:
        nodeClassRef:
          group: g
          kind: K
          name: n
        requirements:
        - key: kubernetes.io/arch
          operator: In
          values:
          - amd64
do: merge
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: class-changes
  spec:
    template:
      spec:
        nodeClassRef:
          group: h
          kind: L
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NodePool.nodes.corpus.example "class-changes" is invalid: [spec.template.spec.nodeClassRef: Invalid value: nodeClassRef.group is
      immutable, spec.template.spec.nodeClassRef: Invalid value: nodeClassRef.kind is immutable]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: nodeClassRef.group is immutable'
      field: spec.template.spec.nodeClassRef
    - reason: FieldValueInvalid
      message: 'Invalid value: nodeClassRef.kind is immutable'
      field: spec.template.spec.nodeClassRef
