do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: two-kinds
    namespace: corpus
  spec:
    templates:
    - name: a
      suspend: {}
      container:
        image: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Workflow.flows.corpus.example "two-kinds" is invalid: spec.templates[0]: Invalid value: a template is exactly one of container,
      script, steps, dag, resource and suspend'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a template is exactly one of container, script, steps, dag, resource and suspend'
      field: spec.templates[0]
