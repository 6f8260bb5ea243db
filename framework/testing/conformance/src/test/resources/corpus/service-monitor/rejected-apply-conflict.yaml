before:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: apply-conflict
    namespace: corpus
  spec:
    selector:
      matchLabels:
        a: b
    endpoints: []
do: apply
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: apply-conflict
    namespace: corpus
  spec:
    selector:
      matchLabels:
        a: c
answer:
  code: 409
  status:
    reason: Conflict
    message: 'Apply failed with 1 conflict: conflict with "writer" using watching.corpus.example/v1: .spec.selector'
    causes:
    - reason: FieldManagerConflict
      message: conflict with "writer" using watching.corpus.example/v1
      field: .spec.selector
