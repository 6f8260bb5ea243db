do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: one-container
    namespace: corpus
  spec:
    entrypoint: main
    templates:
    - name: main
      container:
        image: x
answer:
  code: 201
  object:
    apiVersion: flows.corpus.example/v1
    kind: Workflow
    metadata:
      generation: 1
      name: one-container
      namespace: corpus
    spec:
      entrypoint: main
      templates:
      - container:
          image: x
        name: main
