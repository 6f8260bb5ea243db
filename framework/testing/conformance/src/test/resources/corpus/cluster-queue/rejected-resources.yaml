do: create
object:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: resources
  spec:
    resourceGroups:
    - coveredResources:
      - cpu
      - memory
      flavors:
      - name: f
        resources:
        - name: cpu
          nominalQuota: 9
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterQueue.queue.corpus.example "resources" is invalid: spec.resourceGroups[0]: Invalid value: flavors must have as many resources
      as coveredResources'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: flavors must have as many resources as coveredResources'
      field: spec.resourceGroups[0]
