do: create
object:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: flavor-twice
  spec:
    resourceGroups:
    - coveredResources:
      - cpu
      flavors:
      - name: f
        resources:
        - name: cpu
          nominalQuota: 9
      - name: f
        resources:
        - name: cpu
          nominalQuota: 9
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterQueue.queue.corpus.example "flavor-twice" is invalid: spec.resourceGroups[0].flavors[1]: Duplicate value: {"name":"f"}'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: {"name":"f"}'
      field: spec.resourceGroups[0].flavors[1]
