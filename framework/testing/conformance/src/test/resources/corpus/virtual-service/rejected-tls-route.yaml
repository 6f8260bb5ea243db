before:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: tls-route
    namespace: corpus
  spec:
    hosts:
    - a
    http:
    - route:
      - destination:
          host: a
do: merge
object:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: tls-route
    namespace: corpus
  spec:
    tls:
    - route:
      - {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'VirtualService.servicemesh.corpus.example "tls-route" is invalid: [spec.tls[0].route[0].destination: Required value, spec.tls[0].match:
      Required value, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing
      errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.tls[0].match
    - reason: FieldValueRequired
      message: Required value
      field: spec.tls[0].route[0].destination
