do: create
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: budget-percent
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
      budgets:
      - nodes: 101%
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NodePool.nodes.corpus.example "budget-percent" is invalid: [spec.disruption.budgets[0].nodes: Invalid value: "101%": spec.disruption.budgets[0].nodes
      in body should match ''^((100|[0-9]{1,2})%|[0-9]+)$'', spec.disruption.consolidateAfter: Required value, <nil>: Invalid value: null: some
      validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "101%": spec.disruption.budgets[0].nodes in body should match ''^((100|[0-9]{1,2})%|[0-9]+)$'''
      field: spec.disruption.budgets[0].nodes
    - reason: FieldValueRequired
      message: Required value
      field: spec.disruption.consolidateAfter
