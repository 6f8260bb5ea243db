do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: sizes
    namespace: corpus
  spec:
    len: abcd
    uniq: []
    props: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "sizes" is invalid: [spec.props: Invalid value: 0: spec.props in body should have at least 1 properties,
      spec.len: Too long: may not be more than 3 bytes, spec.uniq: Invalid value: 0: spec.uniq in body should have at least 1 items]'
    causes:
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 3 bytes'
      field: spec.len
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.props in body should have at least 1 properties'
      field: spec.props
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.uniq in body should have at least 1 items'
      field: spec.uniq
