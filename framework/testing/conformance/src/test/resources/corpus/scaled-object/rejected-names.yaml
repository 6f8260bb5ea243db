do: create
object:
  apiVersion: scaling.corpus.example/v1
  kind: ScaledObject
  metadata:
    name: names
    namespace: corpus
  spec:
    scaleTargetRef:
      name: web
    triggers:
    - type: cron
      metadata:
        start: 0 8 * * *
      name: a
    - type: cron
      metadata:
        start: 0 8 * * *
      name: a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ScaledObject.scaling.corpus.example "names" is invalid: spec: Invalid value: names of triggers are unique'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: names of triggers are unique'
      field: spec
