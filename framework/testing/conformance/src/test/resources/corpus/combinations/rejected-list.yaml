do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: list
    namespace: corpus
  spec:
    list:
    - '-'
    - 1.2.3
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "list" is invalid: [<nil>: Invalid value: "": "spec.list[0]" must validate at least one schema
      (anyOf), spec.list[0]: Invalid value: "-": spec.list[0] in body must be of type ipv4: "-", <nil>: Invalid value: "": "spec.list[1]" must
      validate at least one schema (anyOf), spec.list[1]: Invalid value: "1.2.3": spec.list[1] in body must be of type ipv4: "1.2.3"]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.list[0]" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.list[1]" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "-": spec.list[0] in body must be of type ipv4: "-"'
      field: spec.list[0]
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "1.2.3": spec.list[1] in body must be of type ipv4: "1.2.3"'
      field: spec.list[1]
