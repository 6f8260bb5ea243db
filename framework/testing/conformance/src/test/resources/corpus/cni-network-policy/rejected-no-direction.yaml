do: create
object:
  apiVersion: cni.corpus.example/v1
  kind: NetworkPolicy
  metadata:
    name: no-direction
    namespace: corpus
  spec:
    endpointSelector: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'NetworkPolicy.cni.corpus.example "no-direction" is invalid: [<nil>: Invalid value: "": "spec" must validate at least one schema
      (anyOf), spec.ingress: Required value, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
      correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.ingress
