do: create
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: spec-is-text
  spec: acme
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterIssuer.pki2.corpus.example "spec-is-text" is invalid: [spec: Invalid value: "string": spec in body must be of type object:
      "string", <nil>: Invalid value: "": "spec" must validate one and only one schema (oneOf). Found 4 valid alternatives, <nil>: Invalid value:
      null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec" must validate one and only one schema (oneOf). Found 4 valid alternatives'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec in body must be of type object: "string"'
      field: spec
