do: create
object:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: header-two-ways
    namespace: corpus
  spec:
    http:
    - match:
      - headers:
          x:
            regex: a
            prefix: b
          ok:
            exact: c
answer:
  code: 422
  status:
    reason: Invalid
    message: 'VirtualService.servicemesh.corpus.example "header-two-ways" is invalid: <nil>: Invalid value: "": "spec.http[0].match[0].headers.x"
      must validate one and only one schema (oneOf). Found 2 valid alternatives'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.http[0].match[0].headers.x" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
