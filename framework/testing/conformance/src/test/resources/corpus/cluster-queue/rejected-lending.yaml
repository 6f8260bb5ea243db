do: create
object:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: lending
  spec:
    cohort: a
    resourceGroups:
    - coveredResources:
      - cpu
      flavors:
      - name: f
        resources:
        - name: cpu
          nominalQuota: 1Gi
          lendingLimit: 2Gi
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterQueue.queue.corpus.example "lending" is invalid: spec.resourceGroups[0].flavors[0].resources[0].lendingLimit: Invalid value:
      lendingLimit must be at most nominalQuota'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: lendingLimit must be at most nominalQuota'
      field: spec.resourceGroups[0].flavors[0].resources[0].lendingLimit
