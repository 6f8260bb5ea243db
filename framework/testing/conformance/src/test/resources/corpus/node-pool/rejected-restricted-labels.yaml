do: create
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: restricted-labels
  spec:
    template:
      metadata:
        labels:
          nodes.corpus.example/x: y
          kubernetes.io/hostname: z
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
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NodePool.nodes.corpus.example "restricted-labels" is invalid: [spec.template.metadata.labels: Invalid value: label domain is ours,
      spec.template.metadata.labels: Invalid value: label "kubernetes.io/hostname" is restricted]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: label "kubernetes.io/hostname" is restricted'
      field: spec.template.metadata.labels
    - reason: FieldValueInvalid
      message: 'Invalid value: label domain is ours'
      field: spec.template.metadata.labels
