before:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: action
    namespace: corpus
  spec:
    templates:
    - name: main
      container:
        image: x
do: merge
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: action
    namespace: corpus
  spec:
    templates:
    - name: a
      resource:
        action: eat
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Workflow.flows.corpus.example "action" is invalid: [spec.templates[0].resource.action: Unsupported value: "eat": supported values:
      "get", "create", "apply", "delete", "replace", "patch", <nil>: Invalid value: null: some validation rules were not checked because the object
      was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "eat": supported values: "get", "create", "apply", "delete", "replace", "patch"'
      field: spec.templates[0].resource.action
