do: create
object:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: mode
    namespace: corpus
  spec:
    mtls:
      mode: MAYBE
    portLevelMtls: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PeerAuthentication.servicemesh2.corpus.example "mode" is invalid: [spec.portLevelMtls: Invalid value: 0: spec.portLevelMtls in body
      should have at least 1 properties, spec.mtls.mode: Unsupported value: "MAYBE": supported values: "UNSET", "DISABLE", "PERMISSIVE", "STRICT",
      <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
      validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "MAYBE": supported values: "UNSET", "DISABLE", "PERMISSIVE", "STRICT"'
      field: spec.mtls.mode
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.portLevelMtls in body should have at least 1 properties'
      field: spec.portLevelMtls
