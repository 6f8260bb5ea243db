do: create
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: min-values
  spec:
    template:
      spec:
        nodeClassRef:
          group: g
          kind: K
          name: n
        requirements:
        - key: a
          operator: In
          values:
          - x
          minValues: 2
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NodePool.nodes.corpus.example "min-values" is invalid: spec.template.spec.requirements: Invalid value: minValues is more than there
      are values'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: minValues is more than there are values'
      field: spec.template.spec.requirements
