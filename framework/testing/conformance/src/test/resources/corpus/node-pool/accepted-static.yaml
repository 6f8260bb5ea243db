do: create
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: static
  spec:
    replicas: 3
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
    limits:
      cpu: 100
      memory: 1Ti
answer:
  code: 201
  object:
    apiVersion: nodes.corpus.example/v1
    kind: NodePool
    metadata:
      generation: 1
      name: static
    spec:
      disruption:
        budgets:
        - nodes: 10%
        consolidateAfter: 0s
        consolidationPolicy: WhenEmptyOrUnderutilized
      limits:
        cpu: 100
        memory: 1Ti
      replicas: 3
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
