before:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: template-added-by-apply
    namespace: corpus
  spec:
    templates:
    - name: main
      container:
        image: x
do: apply
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: template-added-by-apply
    namespace: corpus
  spec:
    templates:
    - name: two
      suspend: {}
answer:
  code: 200
  object:
    apiVersion: flows.corpus.example/v1
    kind: Workflow
    metadata:
      generation: 2
      name: template-added-by-apply
      namespace: corpus
    spec:
      templates:
      - container:
          image: x
        name: main
      - name: two
        suspend: {}
