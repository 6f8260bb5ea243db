do: create
object:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: crane
  spec:
    image: x
    crane:
      below:
        below: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Shipyard.generated.corpus.example "crane" is invalid: [spec.crane.below.below.tons: Required value, spec.crane.below.tons: Required
      value, spec.crane.tons: Required value, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
      correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.crane.below.below.tons
    - reason: FieldValueRequired
      message: Required value
      field: spec.crane.below.tons
    - reason: FieldValueRequired
      message: Required value
      field: spec.crane.tons
