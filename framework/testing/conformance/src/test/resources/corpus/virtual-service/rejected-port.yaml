do: create
object:
  apiVersion: servicemesh.corpus.example/v1
  kind: VirtualService
  metadata:
    name: port
    namespace: corpus
  spec:
    http:
    - match:
      - port: -1
      route:
      - destination:
          port:
            number: 5000000000
        weight: 3000000000
answer:
  code: 422
  status:
    reason: Invalid
    message: 'VirtualService.servicemesh.corpus.example "port" is invalid: [spec.http[0].match[0].port: Invalid value: -1: spec.http[0].match[0].port
      in body should be greater than or equal to 0, spec.http[0].route[0].destination.port.number: Invalid value: 5000000000: spec.http[0].route[0].destination.port.number
      in body should be less than or equal to 4294967295, spec.http[0].route[0].destination.host: Required value, <nil>: Invalid value: "": Checked
      value must be of type integer with format int32 in spec.http[0].route[0].weight, spec.http[0].route[0].weight: Invalid value: 3000000000:
      spec.http[0].route[0].weight in body should be less than or equal to 2147483647, <nil>: Invalid value: null: some validation rules were
      not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": Checked value must be of type integer with format int32 in spec.http[0].route[0].weight'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: -1: spec.http[0].match[0].port in body should be greater than or equal to 0'
      field: spec.http[0].match[0].port
    - reason: FieldValueRequired
      message: Required value
      field: spec.http[0].route[0].destination.host
    - reason: FieldValueInvalid
      message: 'Invalid value: 5000000000: spec.http[0].route[0].destination.port.number in body should be less than or equal to 4294967295'
      field: spec.http[0].route[0].destination.port.number
    - reason: FieldValueInvalid
      message: 'Invalid value: 3000000000: spec.http[0].route[0].weight in body should be less than or equal to 2147483647'
      field: spec.http[0].route[0].weight
