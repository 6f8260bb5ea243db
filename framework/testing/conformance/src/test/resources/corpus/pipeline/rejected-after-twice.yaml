do: create
object:
  apiVersion: ci.corpus.example/v1
  kind: Pipeline
  metadata:
    name: after-twice
    namespace: corpus
  spec:
    tasks:
    - name: a
      runAfter:
      - b
      - b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pipeline.ci.corpus.example "after-twice" is invalid: spec.tasks[0].runAfter[1]: Duplicate value: "b"'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: "b"'
      field: spec.tasks[0].runAfter[1]
