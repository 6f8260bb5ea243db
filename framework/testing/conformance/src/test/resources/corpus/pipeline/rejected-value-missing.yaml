do: create
object:
  apiVersion: ci.corpus.example/v1
  kind: Pipeline
  metadata:
    name: value-missing
    namespace: corpus
  spec:
    tasks:
    - name: a
      params:
      - name: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pipeline.ci.corpus.example "value-missing" is invalid: [spec.tasks[0].params[0].value: Required value, <nil>: Invalid value: null:
      some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.tasks[0].params[0].value
