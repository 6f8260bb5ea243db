do: create
object:
  apiVersion: scaling.corpus.example/v1
  kind: ScaledObject
  metadata:
    name: metadata-number
    namespace: corpus
  spec:
    scaleTargetRef:
      name: x
    triggers:
    - type: cron
      metadata:
        a: 5
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ScaledObject.scaling.corpus.example "metadata-number" is invalid: [spec.triggers[0].metadata.a: Invalid value: "integer": spec.triggers[0].metadata.a
      in body must be of type string: "integer", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
      correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.triggers[0].metadata.a in body must be of type string: "integer"'
      field: spec.triggers[0].metadata.a
