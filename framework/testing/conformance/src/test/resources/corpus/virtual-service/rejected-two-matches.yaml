do: create
object:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: two-matches
    namespace: corpus
  spec:
    http:
    - match:
      - uri:
          exact: a
          prefix: b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'VirtualService.servicemesh.corpus.example "two-matches" is invalid: <nil>: Invalid value: "": "spec.http[0].match[0].uri" must validate
      one and only one schema (oneOf). Found 2 valid alternatives'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.http[0].match[0].uri" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
