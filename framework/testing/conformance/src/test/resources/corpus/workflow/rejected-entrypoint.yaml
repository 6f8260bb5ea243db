do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: entrypoint
    namespace: corpus
  spec:
    entrypoint: other
    templates:
    - name: main
      container:
        image: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Workflow.flows.corpus.example "entrypoint" is invalid: spec.entrypoint: Invalid value: entrypoint names a template'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: entrypoint names a template'
      field: spec.entrypoint
