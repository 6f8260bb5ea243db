do: create
object:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: quota
  spec:
    cohort: A b
    resourceGroups:
    - coveredResources: []
      flavors:
      - name: f
        resources:
        - name: cpu
          nominalQuota: 9 cpus
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterQueue.queue.corpus.example "quota" is invalid: [spec.cohort: Invalid value: "A b": spec.cohort in body should match ''^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'',
      spec.resourceGroups[0].coveredResources: Invalid value: 0: spec.resourceGroups[0].coveredResources in body should have at least 1 items,
      spec.resourceGroups[0].flavors[0].resources[0].nominalQuota: Invalid value: "9 cpus": spec.resourceGroups[0].flavors[0].resources[0].nominalQuota
      in body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'',
      spec.resourceGroups[0]: Invalid value: flavors must have as many resources as coveredResources]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "A b": spec.cohort in body should match ''^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'''
      field: spec.cohort
    - reason: FieldValueInvalid
      message: 'Invalid value: flavors must have as many resources as coveredResources'
      field: spec.resourceGroups[0]
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.resourceGroups[0].coveredResources in body should have at least 1 items'
      field: spec.resourceGroups[0].coveredResources
    - reason: FieldValueInvalid
      message: 'Invalid value: "9 cpus": spec.resourceGroups[0].flavors[0].resources[0].nominalQuota in body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'''
      field: spec.resourceGroups[0].flavors[0].resources[0].nominalQuota
