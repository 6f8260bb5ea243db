do: create
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: label-keys
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: http
      port: 80
      protocol: HTTP
    infrastructure:
      labels:
        A: d
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Gateway.mesh2.corpus.example "label-keys" is invalid: spec.infrastructure.labels: Invalid value: keys are lower-case'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: keys are lower-case'
      field: spec.infrastructure.labels
