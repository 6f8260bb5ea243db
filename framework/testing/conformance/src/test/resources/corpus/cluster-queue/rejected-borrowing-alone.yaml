do: create
object:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: borrowing-alone
  spec:
    resourceGroups:
    - coveredResources:
      - cpu
      flavors:
      - name: f
        resources:
        - name: cpu
          nominalQuota: 9
          borrowingLimit: 1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterQueue.queue.corpus.example "borrowing-alone" is invalid: spec: Invalid value: borrowingLimit must be nil when cohort is empty'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: borrowingLimit must be nil when cohort is empty'
      field: spec
