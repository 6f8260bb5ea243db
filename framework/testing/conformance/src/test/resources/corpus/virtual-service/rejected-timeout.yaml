do: create
object:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: timeout
    namespace: corpus
  spec:
    http:
    - timeout: 0s
answer:
  code: 422
  status:
    reason: Invalid
    message: 'VirtualService.servicemesh.corpus.example "timeout" is invalid: spec.http[0].timeout: Invalid value: "0s": must be a valid duration
      greater than 1ms'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "0s": must be a valid duration greater than 1ms'
      field: spec.http[0].timeout
