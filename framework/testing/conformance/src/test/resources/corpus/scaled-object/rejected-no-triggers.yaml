do: create
object:
  apiVersion: scaling.corpus.example/v1
  kind: ScaledObject
  metadata:
    name: no-triggers
    namespace: corpus
  spec:
    scaleTargetRef:
      name: ''
    pollingInterval: 0
    triggers: []
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ScaledObject.scaling.corpus.example "no-triggers" is invalid: [spec.pollingInterval: Invalid value: 0: spec.pollingInterval in body
      should be greater than or equal to 1, spec.scaleTargetRef.name: Invalid value: "": spec.scaleTargetRef.name in body should be at least 1
      chars long, spec.triggers: Invalid value: 0: spec.triggers in body should have at least 1 items]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.pollingInterval in body should be greater than or equal to 1'
      field: spec.pollingInterval
    - reason: FieldValueInvalid
      message: 'Invalid value: "": spec.scaleTargetRef.name in body should be at least 1 chars long'
      field: spec.scaleTargetRef.name
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.triggers in body should have at least 1 items'
      field: spec.triggers
