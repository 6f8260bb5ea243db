do: create
object:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: image
  spec:
    image: x
answer:
  code: 201
  object:
    apiVersion: generated.corpus.example/v1alpha1
    kind: Shipyard
    metadata:
      generation: 1
      name: image
    spec:
      image: x
