do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: not-an-ip
    namespace: corpus
  spec:
    ip: 1.2.3
    subnet: x
    url: '::'
    memory: 1 G
    version: '1'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "not-an-ip" is invalid: [spec.memory: Invalid value: "1 G": no quantity, spec.version: Invalid value:
      "1": no version, spec.ip: Invalid value: "1.2.3": not an address, spec.subnet: Invalid value: "x": at least /8, spec.url: Invalid value:
      "::": not a URL]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "1.2.3": not an address'
      field: spec.ip
    - reason: FieldValueInvalid
      message: 'Invalid value: "1 G": no quantity'
      field: spec.memory
    - reason: FieldValueInvalid
      message: 'Invalid value: "x": at least /8'
      field: spec.subnet
    - reason: FieldValueInvalid
      message: 'Invalid value: "::": not a URL'
      field: spec.url
    - reason: FieldValueInvalid
      message: 'Invalid value: "1": no version'
      field: spec.version
