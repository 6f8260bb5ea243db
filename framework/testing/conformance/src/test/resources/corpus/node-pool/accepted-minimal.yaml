do: create
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: minimal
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
answer:
  code: 201
  object:
    apiVersion: nodes.corpus.example/v1
    kind: NodePool
    metadata:
      generation: 1
      name: minimal
    spec:
      disruption:
        budgets:
        - nodes: 10%
        consolidateAfter: 0s
        consolidationPolicy: WhenEmptyOrUnderutilized
      template:
        spec:
          expireAfter: 720h
          nodeClassRef:
            group: g
            kind: K
            name: n
          requirements:
          - key: kubernetes.io/arch
            operator: In
            values:
            - amd64
