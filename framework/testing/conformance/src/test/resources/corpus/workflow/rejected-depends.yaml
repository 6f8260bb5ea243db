do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: depends
    namespace: corpus
  spec:
    templates:
    - name: a
      dag:
        tasks:
        - name: t
          depends: x
          dependencies:
          - y
        - name: '-'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Workflow.flows.corpus.example "depends" is invalid: [spec.templates[0].dag.tasks[1].name: Invalid value: "-": spec.templates[0].dag.tasks[1].name
      in body should match ''^[A-Za-z0-9][-A-Za-z0-9]*$'', spec.templates[0].dag.tasks[0]: Invalid value: dependencies and depends exclude each
      other]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: dependencies and depends exclude each other'
      field: spec.templates[0].dag.tasks[0]
    - reason: FieldValueInvalid
      message: 'Invalid value: "-": spec.templates[0].dag.tasks[1].name in body should match ''^[A-Za-z0-9][-A-Za-z0-9]*$'''
      field: spec.templates[0].dag.tasks[1].name
