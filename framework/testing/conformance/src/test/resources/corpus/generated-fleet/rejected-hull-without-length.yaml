about: The rule asks for a field that is absent.
do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: hull-without-length
    namespace: corpus
  spec:
    captain: Ahab
    hulls:
    - name: a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Fleet.generated.corpus.example "hull-without-length" is invalid: spec.hulls[0]: Invalid value: "object": no such key: length evaluating
      rule: a hull is longer than wide'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "object": no such key: length evaluating rule: a hull is longer than wide'
      field: spec.hulls[0]
