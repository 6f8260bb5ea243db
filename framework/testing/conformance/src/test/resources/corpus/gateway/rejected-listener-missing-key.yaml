do: create
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: listener-missing-key
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - port: 1
      protocol: HTTP
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Gateway.mesh2.corpus.example "listener-missing-key" is invalid: [spec.listeners[0].name: Required value, <nil>: Invalid value: null:
      some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.listeners[0].name
