about: 'Items are anything: text, number, object, list.'
do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: steps
    namespace: corpus
  spec:
    entrypoint: main
    templates:
    - name: main
      container:
        image: x
    - name: s
      steps:
      - - name: a
          template: main
          withItems:
          - x
          - 1
          - true
          - k: null
          - - 1
          arguments:
            deep:
              er: null
      - []
  status:
    any:
      thing: 1
answer:
  code: 201
  object:
    apiVersion: flows.corpus.example/v1
    kind: Workflow
    metadata:
      generation: 1
      name: steps
      namespace: corpus
    spec:
      entrypoint: main
      templates:
      - container:
          image: x
        name: main
      - name: s
        steps:
        - - arguments:
              deep:
                er: null
            name: a
            template: main
            withItems:
            - x
            - 1
            - true
            - k: null
            - - 1
        - []
    status:
      any:
        thing: 1
