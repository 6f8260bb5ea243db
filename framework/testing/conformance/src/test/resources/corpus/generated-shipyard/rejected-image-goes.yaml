before:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: image-goes
  spec:
    image: x
do: merge
object:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: image-goes
  spec:
    image: null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Shipyard.generated.corpus.example "image-goes" is invalid: spec: Invalid value: a template or an image'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: a template or an image'
      field: spec
