do: create
object:
  apiVersion: scaling.corpus.example/v1
  kind: ScaledObject
  metadata:
    name: cpu-value
    namespace: corpus
  spec:
    scaleTargetRef:
      name: web
    triggers:
    - type: cpu
      metadata: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ScaledObject.scaling.corpus.example "cpu-value" is invalid: spec.triggers[0].metadata: Invalid value: cpu and memory want a value'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: cpu and memory want a value'
      field: spec.triggers[0].metadata
