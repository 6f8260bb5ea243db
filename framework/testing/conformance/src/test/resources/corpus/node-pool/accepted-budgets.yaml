do: create
object:
  apiVersion: nodes.corpus.example/v1
  kind: NodePool
  metadata:
    name: budgets
  spec:
    template:
      metadata:
        labels:
          nodes.corpus.example/zone: a
          team: x
      spec:
        nodeClassRef:
          group: g
          kind: K
          name: n
        requirements:
        - key: a
          operator: Gt
          values:
          - '5'
        - key: b
          operator: Exists
    disruption:
      consolidateAfter: Never
      budgets:
      - nodes: '5'
      - nodes: '0'
        schedule: '@daily'
        duration: 8h
      - nodes: '1'
        reasons:
        - Drifted
answer:
  code: 201
  object:
    apiVersion: nodes.corpus.example/v1
    kind: NodePool
    metadata:
      generation: 1
      name: budgets
    spec:
      disruption:
        budgets:
        - nodes: '5'
        - duration: 8h
          nodes: '0'
          schedule: '@daily'
        - nodes: '1'
          reasons:
          - Drifted
        consolidateAfter: Never
        consolidationPolicy: WhenEmptyOrUnderutilized
      template:
        metadata:
          labels:
            nodes.corpus.example/zone: a
            team: x
        spec:
          expireAfter: 720h
          nodeClassRef:
            group: g
            kind: K
            name: n
          requirements:
          - key: a
            operator: Gt
            values:
            - '5'
          - key: b
            operator: Exists
