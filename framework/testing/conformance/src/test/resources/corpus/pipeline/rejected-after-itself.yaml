do: create
object:
  apiVersion: ci.corpus.example/v1
  kind: Pipeline
  metadata:
    name: after-itself
    namespace: corpus
  spec:
    tasks:
    - name: a
      runAfter:
      - a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pipeline.ci.corpus.example "after-itself" is invalid: spec.tasks: Invalid value: no task runs after itself'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: no task runs after itself'
      field: spec.tasks
