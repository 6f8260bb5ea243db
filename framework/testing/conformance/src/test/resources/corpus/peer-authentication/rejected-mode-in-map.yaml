before:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: mode-in-map
    namespace: corpus
  spec: {}
do: merge
object:
  apiVersion: servicemesh2.corpus.example/v1
  kind: PeerAuthentication
  metadata:
    name: mode-in-map
    namespace: corpus
  spec:
    portLevelMtls:
      '80':
        mode: strict
answer:
  code: 422
  status:
    reason: Invalid
    message: 'PeerAuthentication.servicemesh2.corpus.example "mode-in-map" is invalid: [spec.portLevelMtls.80.mode: Unsupported value: "strict":
      supported values: "UNSET", "DISABLE", "PERMISSIVE", "STRICT", <nil>: Invalid value: null: some validation rules were not checked because
      the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "strict": supported values: "UNSET", "DISABLE", "PERMISSIVE", "STRICT"'
      field: spec.portLevelMtls.80.mode
