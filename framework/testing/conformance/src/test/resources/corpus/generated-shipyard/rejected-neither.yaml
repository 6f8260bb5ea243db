do: create
object:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: neither
  spec: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Shipyard.generated.corpus.example "neither" is invalid: spec: Invalid value: a template or an image'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a template or an image'
      field: spec
