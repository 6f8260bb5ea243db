do: create
object:
  apiVersion: logic.corpus.example/v1
  kind: Combination
  metadata:
    name: one-other
    namespace: corpus
  spec:
    one:
      kind: Z
      x: 1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Combination.logic.corpus.example "one-other" is invalid: [<nil>: Invalid value: "": "spec.one" must validate one and only one schema
      (oneOf). Found none valid, spec.one.kind: Unsupported value: "Z": supported values: "X"]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.one" must validate one and only one schema (oneOf). Found none valid'
      field: <nil>
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Z": supported values: "X"'
      field: spec.one.kind
