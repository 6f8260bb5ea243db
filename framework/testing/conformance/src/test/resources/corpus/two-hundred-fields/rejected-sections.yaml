do: create
object:
  apiVersion: large.corpus.example/v1
  kind: Appliance
  metadata:
    name: sections
    namespace: corpus
  spec:
    section0:
      field0: a
    section1:
      field0: a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Appliance.large.corpus.example "sections" is invalid: spec: Invalid value: sections differ'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: sections differ'
      field: spec
