before:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: status-revision
    namespace: corpus
  spec:
    secretName: web-tls
    dnsNames:
    - www.corpus.example
    issuerRef:
      name: house
do: merge
subresource: status
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: status-revision
    namespace: corpus
  status:
    revision: 0
    conditions:
    - type: Ready
      status: Maybe
      reason: ''
      message: ''
      lastTransitionTime: yesterday
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Certificate.pki.corpus.example "status-revision" is invalid: [status.revision: Invalid value: 0: revision in body should be greater
      than or equal to 1, status.conditions[0].reason: Invalid value: "": conditions[0].reason in body should be at least 1 chars long, status.conditions[0].status:
      Unsupported value: "Maybe": supported values: "True", "False", "Unknown", status.conditions[0].lastTransitionTime: Invalid value: "yesterday":
      conditions[0].lastTransitionTime in body must be of type date-time: "yesterday", <nil>: Invalid value: null: some validation rules were
      not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "yesterday": conditions[0].lastTransitionTime in body must be of type date-time: "yesterday"'
      field: status.conditions[0].lastTransitionTime
    - reason: FieldValueInvalid
      message: 'Invalid value: "": conditions[0].reason in body should be at least 1 chars long'
      field: status.conditions[0].reason
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Maybe": supported values: "True", "False", "Unknown"'
      field: status.conditions[0].status
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: revision in body should be greater than or equal to 1'
      field: status.revision
