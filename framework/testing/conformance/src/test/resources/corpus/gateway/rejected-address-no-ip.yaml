do: create
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: address-no-ip
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: http
      port: 80
      protocol: HTTP
    addresses:
    - value: nowhere
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Gateway.mesh2.corpus.example "address-no-ip" is invalid: [<nil>: Invalid value: "": "spec.addresses[0]" must validate one and only
      one schema (oneOf). Found none valid, <nil>: Invalid value: "": "spec.addresses[0].value" must validate at least one schema (anyOf), spec.addresses[0].value:
      Invalid value: "nowhere": spec.addresses[0].value in body must be of type ipv4: "nowhere", <nil>: Invalid value: null: some validation rules
      were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.addresses[0]" must validate one and only one schema (oneOf). Found none valid'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.addresses[0].value" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "nowhere": spec.addresses[0].value in body must be of type ipv4: "nowhere"'
      field: spec.addresses[0].value
