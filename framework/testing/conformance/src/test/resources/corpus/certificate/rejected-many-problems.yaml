about: Everything is told at once.
do: create
object:
  apiVersion: pki.corpus.example/v1
  kind: Certificate
  metadata:
    name: many-problems
    namespace: corpus
  spec:
    secretName: ''
    issuerRef:
      name: ''
      kind: Other
    usages:
    - server auth
    - server auth
    renewBeforePercentage: 100
    privateKey:
      algorithm: DSA
    subject:
      countries:
      - nl
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Certificate.pki.corpus.example "many-problems" is invalid: [spec.privateKey.algorithm: Unsupported value: "DSA": supported values:
      "RSA", "ECDSA", "Ed25519", spec.secretName: Invalid value: "": spec.secretName in body should be at least 1 chars long, spec.issuerRef.name:
      Invalid value: "": spec.issuerRef.name in body should be at least 1 chars long, spec.issuerRef.kind: Unsupported value: "Other": supported
      values: "Issuer", "ClusterIssuer", spec.renewBeforePercentage: Invalid value: 100: spec.renewBeforePercentage in body should be less than
      or equal to 99, spec.subject.countries[0]: Invalid value: "nl": spec.subject.countries[0] in body should match ''^[A-Z]{2}$'', spec.usages[1]:
      Duplicate value: "server auth", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct
      the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Other": supported values: "Issuer", "ClusterIssuer"'
      field: spec.issuerRef.kind
    - reason: FieldValueInvalid
      message: 'Invalid value: "": spec.issuerRef.name in body should be at least 1 chars long'
      field: spec.issuerRef.name
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "DSA": supported values: "RSA", "ECDSA", "Ed25519"'
      field: spec.privateKey.algorithm
    - reason: FieldValueInvalid
      message: 'Invalid value: 100: spec.renewBeforePercentage in body should be less than or equal to 99'
      field: spec.renewBeforePercentage
    - reason: FieldValueInvalid
      message: 'Invalid value: "": spec.secretName in body should be at least 1 chars long'
      field: spec.secretName
    - reason: FieldValueInvalid
      message: 'Invalid value: "nl": spec.subject.countries[0] in body should match ''^[A-Z]{2}$'''
      field: spec.subject.countries[0]
    - reason: FieldValueDuplicate
      message: 'Duplicate value: "server auth"'
      field: spec.usages[1]
