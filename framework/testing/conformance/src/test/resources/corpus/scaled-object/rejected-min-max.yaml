do: create
object:
  apiVersion: scaling.corpus.example/v1
  kind: ScaledObject
  metadata:
    name: min-max
    namespace: corpus
  spec:
    scaleTargetRef:
      name: web
    minReplicaCount: 101
    triggers:
    - type: cron
      metadata:
        start: 0 8 * * *
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ScaledObject.scaling.corpus.example "min-max" is invalid: spec.minReplicaCount: Invalid value: minReplicaCount exceeds maxReplicaCount'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: minReplicaCount exceeds maxReplicaCount'
      field: spec.minReplicaCount
