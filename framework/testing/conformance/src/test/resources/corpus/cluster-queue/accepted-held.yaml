before:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: held
  spec:
    resourceGroups:
    - coveredResources:
      - cpu
      flavors:
      - name: f
        resources:
        - name: cpu
          nominalQuota: 9
do: apply
query: force=true
object:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: held
  spec:
    stopPolicy: Hold
answer:
  code: 200
  object:
    apiVersion: queue.corpus.example/v1
    kind: ClusterQueue
    metadata:
      generation: 2
      name: held
    spec:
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
        flavors:
        - name: f
          resources:
          - name: cpu
            nominalQuota: 9
      stopPolicy: Hold
