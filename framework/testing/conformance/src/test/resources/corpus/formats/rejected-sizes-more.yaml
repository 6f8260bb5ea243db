do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: sizes-more
    namespace: corpus
  spec:
    uniq:
    - a
    - b
    - c
    - d
    props:
      a: '1'
      b: '2'
      c: '3'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "sizes-more" is invalid: [spec.uniq: Too many: 4: must have at most 3 items, spec.props: Too many:
      3: must have at most 2 items]'
    causes:
    - reason: FieldValueTooMany
      message: 'Too many: 3: must have at most 2 items'
      field: spec.props
    - reason: FieldValueTooMany
      message: 'Too many: 4: must have at most 3 items'
      field: spec.uniq
