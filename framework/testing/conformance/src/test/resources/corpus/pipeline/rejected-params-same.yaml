do: create
object:
  apiVersion: ci.corpus.example/v1
  kind: Pipeline
  metadata:
    name: params-same
    namespace: corpus
  spec:
    params:
    - name: a
    - name: a
      type: array
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pipeline.ci.corpus.example "params-same" is invalid: spec.params[1]: Duplicate value: {"name":"a"}'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: {"name":"a"}'
      field: spec.params[1]
