do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: duration-format
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
    duration: ten days
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Certificate.pki.corpus.example "duration-format" is invalid: [spec.duration: Invalid value: "ten days": spec.duration in body must
      be of type duration: "ten days", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct
      the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "ten days": spec.duration in body must be of type duration: "ten days"'
      field: spec.duration
