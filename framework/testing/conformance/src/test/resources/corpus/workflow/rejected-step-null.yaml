do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: step-null
    namespace: corpus
  spec:
    templates:
    - name: a
      steps:
      - null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Workflow.flows.corpus.example "step-null" is invalid: [spec.templates[0].steps[0]: Invalid value: "null": spec.templates[0].steps[0]
      in body must be of type array: "null", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
      correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "null": spec.templates[0].steps[0] in body must be of type array: "null"'
      field: spec.templates[0].steps[0]
