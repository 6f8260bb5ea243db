do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: words-8
    namespace: corpus
  spec:
    words:
    - Z
    - stop
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "words-8" is invalid: [spec.words: Invalid value: a stop word, spec.words: Invalid value: lower case
      first]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a stop word'
      field: spec.words
    - reason: FieldValueInvalid
      message: 'Invalid value: lower case first'
      field: spec.words
