do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Voyage
  metadata:
    name: missing
    namespace: corpus
  spec:
    legs:
    - {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Voyage.generated.corpus.example "missing" is invalid: [spec.legs[0].port: Required value, spec.from: Required value, spec.to: Required
      value]'
    causes:
    - reason: FieldValueRequired
      message: Required value
      field: spec.from
    - reason: FieldValueRequired
      message: Required value
      field: spec.legs[0].port
    - reason: FieldValueRequired
      message: Required value
      field: spec.to
