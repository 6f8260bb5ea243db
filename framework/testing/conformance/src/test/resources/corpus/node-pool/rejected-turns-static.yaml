before:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: turns-static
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
    name: turns-static
  spec:
    replicas: 1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NodePool.nodes.corpus.example "turns-static" is invalid: spec: Invalid value: cannot turn static into dynamic or back'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: cannot turn static into dynamic or back'
      field: spec
