do: create
object:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: abort-two-ways
    namespace: corpus
  spec:
    http:
    - fault:
        abort:
          httpStatus: 500
          grpcStatus: OK
answer:
  code: 422
  status:
    reason: Invalid
    message: 'VirtualService.servicemesh.corpus.example "abort-two-ways" is invalid: <nil>: Invalid value: "": "spec.http[0].fault.abort" must
      validate one and only one schema (oneOf). Found 2 valid alternatives'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.http[0].fault.abort" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
