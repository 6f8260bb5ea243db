do: create
object:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: borrowing
  spec:
    cohort: a
    resourceGroups:
    - coveredResources:
      - cpu
      - memory
      flavors:
      - name: f
        resources:
        - name: cpu
          nominalQuota: '9'
          borrowingLimit: '1'
        - name: memory
          nominalQuota: 1Gi
          lendingLimit: 512Mi
    fairSharing: {}
answer:
  code: 201
  object:
    apiVersion: queue.corpus.example/v1
    kind: ClusterQueue
    metadata:
      generation: 1
      name: borrowing
    spec:
      cohort: a
      fairSharing:
        weight: 1
      flavorFungibility:
        whenCanBorrow: Borrow
        whenCanPreempt: TryNextFlavor
      preemption:
        reclaimWithinCohort: Never
        withinClusterQueue: Never
      queueingStrategy: BestEffortFIFO
      resourceGroups:
      - coveredResources:
        - cpu
        - memory
        flavors:
        - name: f
          resources:
          - borrowingLimit: '1'
            name: cpu
            nominalQuota: '9'
          - lendingLimit: 512Mi
            name: memory
            nominalQuota: 1Gi
      stopPolicy: None
