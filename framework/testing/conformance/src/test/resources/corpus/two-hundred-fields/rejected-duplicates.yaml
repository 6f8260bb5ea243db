do: create
object:
  apiVersion: large.corpus.example/v1
  kind: Appliance
  metadata:
    name: duplicates
    namespace: corpus
  spec:
    section2:
      field13:
      - 1
      - 2
      - 1
      - 2
      field14:
      - k: a
      - k: a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Appliance.large.corpus.example "duplicates" is invalid: [spec.section2.field13[2]: Duplicate value: 1, spec.section2.field13[3]:
      Duplicate value: 2, spec.section2.field14[1]: Duplicate value: {"k":"a"}]'
    causes:
    - reason: FieldValueDuplicate
      message: 'Duplicate value: 1'
      field: spec.section2.field13[2]
    - reason: FieldValueDuplicate
      message: 'Duplicate value: 2'
      field: spec.section2.field13[3]
    - reason: FieldValueDuplicate
      message: 'Duplicate value: {"k":"a"}'
      field: spec.section2.field14[1]
