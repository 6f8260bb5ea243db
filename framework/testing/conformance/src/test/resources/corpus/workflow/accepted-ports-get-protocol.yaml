about: A key of a list map may come from its default.
do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: ports-get-protocol
    namespace: corpus
  spec:
    templates:
    - name: a
      container:
        image: i
        ports:
        - containerPort: 80
        - containerPort: 80
          protocol: UDP
answer:
  code: 201
  object:
    apiVersion: flows.corpus.example/v1
    kind: Workflow
    metadata:
      generation: 1
      name: ports-get-protocol
      namespace: corpus
    spec:
      templates:
      - container:
          image: i
          ports:
          - containerPort: 80
            protocol: TCP
          - containerPort: 80
            protocol: UDP
        name: a
