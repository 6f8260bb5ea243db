do: create
object:
  apiVersion: ci.corpus.example/v1
  kind: Pipeline
  metadata:
    name: tasks
    namespace: corpus
  spec:
    tasks:
    - name: one
      taskRef:
        name: t
    - name: two
      runAfter:
      - one
      taskSpec:
        steps:
        - image: x
      matrix:
        params:
        - name: p
          value:
          - a
          - b
    results:
    - name: r
      value: $(x)
answer:
  code: 201
  object:
    apiVersion: ci.corpus.example/v1
    kind: Pipeline
    metadata:
      generation: 1
      name: tasks
      namespace: corpus
    spec:
      results:
      - name: r
        value: $(x)
      tasks:
      - name: one
        taskRef:
          kind: Task
          name: t
      - matrix:
          params:
          - name: p
            value:
            - a
            - b
        name: two
        runAfter:
        - one
        taskSpec:
          steps:
          - image: x
