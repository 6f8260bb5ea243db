before:
  apiVersion: ci.corpus.example/v1
  kind: Pipeline
  metadata:
    name: workspace-applied
    namespace: corpus
  spec:
    workspaces:
    - name: a
do: apply
object:
  apiVersion: ci.corpus.example/v1
  kind: Pipeline
  metadata:
    name: workspace-applied
    namespace: corpus
  spec:
    workspaces:
    - name: b
      optional: true
answer:
  code: 200
  object:
    apiVersion: ci.corpus.example/v1
    kind: Pipeline
    metadata:
      generation: 2
      name: workspace-applied
      namespace: corpus
    spec:
      workspaces:
      - name: a
      - name: b
        optional: true
