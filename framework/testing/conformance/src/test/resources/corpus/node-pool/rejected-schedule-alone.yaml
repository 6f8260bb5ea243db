do: create
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: schedule-alone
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
    disruption:
      consolidateAfter: 0s
      budgets:
      - nodes: '1'
        schedule: '@daily'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NodePool.nodes.corpus.example "schedule-alone" is invalid: spec.disruption.budgets: Invalid value: ''schedule'' must be set with
      ''duration'''
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: ''schedule'' must be set with ''duration'''
      field: spec.disruption.budgets
