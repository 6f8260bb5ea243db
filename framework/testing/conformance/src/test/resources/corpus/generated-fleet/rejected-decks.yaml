do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: decks
    namespace: corpus
  spec:
    captain: Ahab
    decks:
    - - 1
      - '2'
    - 3
    crews:
      day:
        name: x
    stores:
      a: 5
answer:
  code: 422
  warnings:
  - unknown field "spec.crews.day.name"
  status:
    reason: Invalid
    message: 'Fleet.generated.corpus.example "decks" is invalid: [spec.stores.a: Invalid value: "integer": spec.stores.a in body must be of type
      object: "integer", spec.crews.day: Invalid value: "object": spec.crews.day in body must be of type array: "object", spec.decks[0][1]: Invalid
      value: "string": spec.decks[0][1] in body must be of type integer: "string", spec.decks[1]: Invalid value: "integer": spec.decks[1] in body
      must be of type array: "integer", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct
      the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "object": spec.crews.day in body must be of type array: "object"'
      field: spec.crews.day
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.decks[0][1] in body must be of type integer: "string"'
      field: spec.decks[0][1]
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.decks[1] in body must be of type array: "integer"'
      field: spec.decks[1]
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.stores.a in body must be of type object: "integer"'
      field: spec.stores.a
