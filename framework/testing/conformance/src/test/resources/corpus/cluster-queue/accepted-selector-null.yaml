do: create
object:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: selector-null
  spec:
    namespaceSelector: null
    preemption: {}
    flavorFungibility:
      whenCanBorrow: null
answer:
  code: 201
  object:
    apiVersion: queue.corpus.example/v1
    kind: ClusterQueue
    metadata:
      generation: 1
      name: selector-null
    spec:
      flavorFungibility:
        whenCanBorrow: Borrow
        whenCanPreempt: TryNextFlavor
      namespaceSelector: null
      preemption:
        reclaimWithinCohort: Never
        withinClusterQueue: Never
      queueingStrategy: BestEffortFIFO
      stopPolicy: None
