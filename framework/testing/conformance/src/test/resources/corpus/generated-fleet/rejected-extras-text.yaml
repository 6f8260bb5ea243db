about: What maps of objects hold must be objects, also where unknown fields are kept.
do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: extras-text
    namespace: corpus
  spec:
    captain: Ahab
    extras:
      a: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Fleet.generated.corpus.example "extras-text" is invalid: [spec.extras.a: Invalid value: "string": spec.extras.a in body must be
      of type object: "string", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the
      existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.extras.a in body must be of type object: "string"'
      field: spec.extras.a
