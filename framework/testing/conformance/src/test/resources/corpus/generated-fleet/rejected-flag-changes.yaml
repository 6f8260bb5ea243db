before:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: flag-changes
    namespace: corpus
  spec:
    captain: Ahab
    flag: NL
do: merge
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: flag-changes
    namespace: corpus
  spec:
    flag: BE
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Fleet.generated.corpus.example "flag-changes" is invalid: spec: Invalid value: the flag stays NL'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: the flag stays NL'
      field: spec
