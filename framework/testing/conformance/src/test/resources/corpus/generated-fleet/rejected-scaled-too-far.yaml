before:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: scaled-too-far
    namespace: corpus
  spec:
    captain: Ahab
do: merge
subresource: scale
object:
  apiVersion: autoscaling/v1
  kind: Scale
  metadata:
    name: scaled-too-far
    namespace: corpus
  spec:
    replicas: 101
version: v1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Fleet.generated.corpus.example "scaled-too-far" is invalid: spec.ships: Invalid value: 101: spec.ships in body should be less than
      or equal to 100'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 101: spec.ships in body should be less than or equal to 100'
      field: spec.ships
