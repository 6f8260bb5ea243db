do: create
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: same-name
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: http
      port: 80
      protocol: HTTP
    - name: http
      port: 81
      protocol: HTTP
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Gateway.mesh2.corpus.example "same-name" is invalid: spec.listeners[1]: Duplicate value: {"name":"http"}'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: {"name":"http"}'
      field: spec.listeners[1]
