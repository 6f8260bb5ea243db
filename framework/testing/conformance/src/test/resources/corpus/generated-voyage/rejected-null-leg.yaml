do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Voyage
  metadata:
    name: null-leg
    namespace: corpus
  spec:
    from: a
    to: b
    legs:
    - null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Voyage.generated.corpus.example "null-leg" is invalid: spec.legs[0]: Invalid value: "null": spec.legs[0] in body must be of type
      object: "null"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "null": spec.legs[0] in body must be of type object: "null"'
      field: spec.legs[0]
