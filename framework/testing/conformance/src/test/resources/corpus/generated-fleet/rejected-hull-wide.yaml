do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: hull-wide
    namespace: corpus
  spec:
    captain: Ahab
    hulls:
    - name: a
      length: 1
      width: 3
    - name: b
      length: 2
      width: 2
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Fleet.generated.corpus.example "hull-wide" is invalid: [spec.hulls[0]: Invalid value: a hull is longer than wide, spec.hulls[1]:
      Invalid value: a hull is longer than wide]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a hull is longer than wide'
      field: spec.hulls[0]
    - reason: FieldValueInvalid
      message: 'Invalid value: a hull is longer than wide'
      field: spec.hulls[1]
