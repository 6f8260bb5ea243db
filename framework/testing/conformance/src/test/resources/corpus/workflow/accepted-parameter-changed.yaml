before:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: parameter-changed
    namespace: corpus
  spec:
    arguments:
      parameters:
      - name: a
        value: '1'
      - name: b
        value: '2'
do: apply
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: parameter-changed
    namespace: corpus
  spec:
    arguments:
      parameters:
      - name: c
        value: '3'
answer:
  code: 200
  object:
    apiVersion: flows.corpus.example/v1
    kind: Workflow
    metadata:
      generation: 2
      name: parameter-changed
      namespace: corpus
    spec:
      arguments:
        parameters:
        - name: a
          value: '1'
        - name: b
          value: '2'
        - name: c
          value: '3'
