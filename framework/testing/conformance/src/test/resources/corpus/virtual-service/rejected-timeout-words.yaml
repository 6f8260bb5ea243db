do: create
object:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: timeout-words
    namespace: corpus
  spec:
    http:
    - timeout: soon
      retries:
        perTryTimeout: 1x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'VirtualService.servicemesh.corpus.example "timeout-words" is invalid: [spec.http[0].timeout: Invalid value: "string": type conversion
      error from ''string'' to ''google.protobuf.Duration'' evaluating rule: must be a valid duration greater than 1ms, spec.http[0].retries.perTryTimeout:
      Invalid value: "string": type conversion error from ''string'' to ''google.protobuf.Duration'' evaluating rule: must be a valid duration
      greater than 1ms]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "string": type conversion error from ''string'' to ''google.protobuf.Duration'' evaluating rule: must be a valid
        duration greater than 1ms'
      field: spec.http[0].retries.perTryTimeout
    - reason: FieldValueInvalid
      message: 'Invalid value: "string": type conversion error from ''string'' to ''google.protobuf.Duration'' evaluating rule: must be a valid
        duration greater than 1ms'
      field: spec.http[0].timeout
