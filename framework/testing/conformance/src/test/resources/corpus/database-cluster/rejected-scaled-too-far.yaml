before:
  apiVersion: db.corpus.example/v1
  kind: DatabaseCluster
  metadata:
    name: scaled-too-far
    namespace: corpus
  spec:
    instances: 3
    storage:
      size: 10Gi
do: merge
subresource: scale
object:
  apiVersion: autoscaling/v1
  kind: Scale
  metadata:
    name: scaled-too-far
    namespace: corpus
  spec:
    replicas: 51
version: v1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'DatabaseCluster.db.corpus.example "scaled-too-far" is invalid: spec.instances: Invalid value: 51: spec.instances in body should
      be less than or equal to 50'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 51: spec.instances in body should be less than or equal to 50'
      field: spec.instances
