do: create
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: in-without-values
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
          values: []
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NodePool.nodes.corpus.example "in-without-values" is invalid: spec.template.spec.requirements: Invalid value: requirements with
      operator ''In'' must have a value defined'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: requirements with operator ''In'' must have a value defined'
      field: spec.template.spec.requirements
