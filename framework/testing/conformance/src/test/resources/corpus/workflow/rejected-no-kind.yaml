do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: no-kind
    namespace: corpus
  spec:
    templates:
    - name: a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Workflow.flows.corpus.example "no-kind" is invalid: spec.templates[0]: Invalid value: a template is exactly one of container, script,
      steps, dag, resource and suspend'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a template is exactly one of container, script, steps, dag, resource and suspend'
      field: spec.templates[0]
