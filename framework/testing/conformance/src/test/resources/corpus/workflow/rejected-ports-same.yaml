do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: ports-same
    namespace: corpus
  spec:
    templates:
    - name: a
      container:
        image: i
        ports:
        - containerPort: 80
        - containerPort: 80
          protocol: TCP
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Workflow.flows.corpus.example "ports-same" is invalid: spec.templates[0].container.ports[1]: Duplicate value: {"containerPort":80,"protocol":"TCP"}'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: {"containerPort":80,"protocol":"TCP"}'
      field: spec.templates[0].container.ports[1]
