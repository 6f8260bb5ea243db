do: create
object:
  apiVersion: servicemesh.corpus.example/v1beta1
  kind: VirtualService
  metadata:
    name: status-in-free-version
    namespace: corpus
  spec: []
answer:
  code: 422
  status:
    reason: Invalid
    message: 'VirtualService.servicemesh.corpus.example "status-in-free-version" is invalid: spec: Invalid value: "array": spec in body must be
      of type object: "array"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec in body must be of type object: "array"'
      field: spec
