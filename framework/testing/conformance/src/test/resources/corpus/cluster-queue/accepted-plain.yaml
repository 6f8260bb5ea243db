do: create
object:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: plain
  spec:
    resourceGroups:
    - coveredResources:
      - cpu
      flavors:
      - name: f
        resources:
        - name: cpu
          nominalQuota: 9
    namespaceSelector: {}
answer:
  code: 201
  object:
    apiVersion: queue.corpus.example/v1
    kind: ClusterQueue
    metadata:
      generation: 1
      name: plain
    spec:
      flavorFungibility:
        whenCanBorrow: Borrow
        whenCanPreempt: TryNextFlavor
      namespaceSelector: {}
      preemption:
        reclaimWithinCohort: Never
        withinClusterQueue: Never
      queueingStrategy: BestEffortFIFO
      resourceGroups:
      - coveredResources:
        - cpu
        flavors:
        - name: f
          resources:
          - name: cpu
            nominalQuota: 9
      stopPolicy: None
