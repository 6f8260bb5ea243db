about: The rule asks for a field that is absent.
do: create
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: in-values-absent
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
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NodePool.nodes.corpus.example "in-values-absent" is invalid: spec.template.spec.requirements: Invalid value: "array": no such key:
      values evaluating rule: requirements with operator ''In'' must have a value defined'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "array": no such key: values evaluating rule: requirements with operator ''In'' must have a value defined'
      field: spec.template.spec.requirements
