do: create
object:
  apiVersion: scaling.corpus.example/v1
  kind: ScaledObject
  metadata:
    name: idle
    namespace: corpus
  spec:
    scaleTargetRef:
      name: web
    idleReplicaCount: 0
    triggers:
    - type: cron
      metadata:
        start: 0 8 * * *
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ScaledObject.scaling.corpus.example "idle" is invalid: spec: Invalid value: idleReplicaCount must be less than minReplicaCount'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: idleReplicaCount must be less than minReplicaCount'
      field: spec
