do: create
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: gt-word
  spec:
    template:
      spec:
        nodeClassRef:
          group: g
          kind: K
          name: n
        requirements:
        - key: a
          operator: Gt
          values:
          - many
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NodePool.nodes.corpus.example "gt-word" is invalid: spec.template.spec.requirements: Invalid value: "array": type conversion error
      from ''string'' to ''int'' evaluating rule: operators ''Gt'' and ''Lt'' want a single integer that is not negative'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "array": type conversion error from ''string'' to ''int'' evaluating rule: operators ''Gt'' and ''Lt'' want a single
        integer that is not negative'
      field: spec.template.spec.requirements
