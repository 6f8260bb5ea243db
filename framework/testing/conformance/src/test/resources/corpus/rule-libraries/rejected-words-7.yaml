do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: words-7
    namespace: corpus
  spec:
    words:
    - b
    - a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "words-7" is invalid: spec.words: Invalid value: not sorted'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: not sorted'
      field: spec.words
