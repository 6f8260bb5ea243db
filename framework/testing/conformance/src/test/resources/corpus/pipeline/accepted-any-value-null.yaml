do: create
object:
  apiVersion: ci.corpus.example/v1
  kind: Pipeline
  metadata:
    name: any-value-null
    namespace: corpus
  spec:
    params:
    - name: a
      default: null
answer:
  code: 201
  object:
    apiVersion: ci.corpus.example/v1
    kind: Pipeline
    metadata:
      generation: 1
      name: any-value-null
      namespace: corpus
    spec:
      params:
      - name: a
        type: string
