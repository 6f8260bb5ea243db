about: Patched in the new version, it must be as that wants it.
before:
  apiVersion: generated.corpus.example/v1beta1
  kind: Voyage
  metadata:
    name: old-made-incomplete
    namespace: corpus
  spec:
    route: x
do: merge
object:
  apiVersion: generated.corpus.example/v1
  kind: Voyage
  metadata:
    name: old-made-incomplete
    namespace: corpus
  spec:
    to: b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Voyage.generated.corpus.example "old-made-incomplete" is invalid: spec.from: Required value'
    causes:
    - reason: FieldValueRequired
      message: Required value
      field: spec.from
