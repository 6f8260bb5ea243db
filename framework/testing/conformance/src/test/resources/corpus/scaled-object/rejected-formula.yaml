do: create
object:
  apiVersion: scaling.corpus.example/v1
  kind: ScaledObject
  metadata:
    name: formula
    namespace: corpus
  spec:
    scaleTargetRef:
      name: web
    triggers:
    - type: cron
      metadata:
        start: 0 8 * * *
    advanced:
      scalingModifiers:
        formula: a+b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ScaledObject.scaling.corpus.example "formula" is invalid: spec: Invalid value: a formula wants every trigger named'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a formula wants every trigger named'
      field: spec
