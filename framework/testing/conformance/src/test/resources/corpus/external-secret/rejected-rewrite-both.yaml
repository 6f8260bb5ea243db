do: create
object:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: rewrite-both
    namespace: corpus
  spec:
    dataFrom:
    - rewrite:
      - regexp:
          source: a
          target: b
        transform:
          template: t
      - {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ExternalSecret.secrets.corpus.example "rewrite-both" is invalid: [<nil>: Invalid value: "": "spec.dataFrom[0].rewrite[0]" must validate
      one and only one schema (oneOf). Found 2 valid alternatives, spec.dataFrom[0].rewrite[0]: Too many: 2: must have at most 1 item, <nil>:
      Invalid value: "": "spec.dataFrom[0].rewrite[1]" must validate one and only one schema (oneOf). Found none valid, spec.dataFrom[0].rewrite[1].regexp:
      Required value, spec.dataFrom[0].rewrite[1]: Invalid value: 0: spec.dataFrom[0].rewrite[1] in body should have at least 1 properties]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.dataFrom[0].rewrite[0]" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.dataFrom[0].rewrite[1]" must validate one and only one schema (oneOf). Found none valid'
      field: <nil>
    - reason: FieldValueTooMany
      message: 'Too many: 2: must have at most 1 item'
      field: spec.dataFrom[0].rewrite[0]
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.dataFrom[0].rewrite[1] in body should have at least 1 properties'
      field: spec.dataFrom[0].rewrite[1]
    - reason: FieldValueRequired
      message: Required value
      field: spec.dataFrom[0].rewrite[1].regexp
