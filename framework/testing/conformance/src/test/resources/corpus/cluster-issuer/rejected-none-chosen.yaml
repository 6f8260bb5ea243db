do: create
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: none-chosen
  spec: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterIssuer.pki2.corpus.example "none-chosen" is invalid: [<nil>: Invalid value: "": "spec" must validate one and only one schema
      (oneOf). Found none valid, spec.acme: Required value, <nil>: Invalid value: null: some validation rules were not checked because the object
      was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec" must validate one and only one schema (oneOf). Found none valid'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.acme
