before:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: weight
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
    name: weight
  spec:
    weight: 10
    disruption:
      budgets: null
answer:
  code: 200
  object:
    apiVersion: nodes.corpus.example/v1
    kind: NodePool
    metadata:
      generation: 2
      name: weight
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
      weight: 10
