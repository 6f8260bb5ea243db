do: create
object:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: preemption
  spec:
    preemption:
      borrowWithinCohort:
        policy: LowerPriority
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterQueue.queue.corpus.example "preemption" is invalid: spec.preemption: Invalid value: reclaimWithinCohort=Never and borrowWithinCohort.policy!=Never'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: reclaimWithinCohort=Never and borrowWithinCohort.policy!=Never'
      field: spec.preemption
