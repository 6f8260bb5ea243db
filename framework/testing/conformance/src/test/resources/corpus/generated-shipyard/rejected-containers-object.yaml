do: create
object:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: containers-object
  spec:
    template:
      spec:
        containers: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Shipyard.generated.corpus.example "containers-object" is invalid: [spec.template.spec.containers: Invalid value: "object": spec.template.spec.containers
      in body must be of type array: "object", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
      correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "object": spec.template.spec.containers in body must be of type array: "object"'
      field: spec.template.spec.containers
