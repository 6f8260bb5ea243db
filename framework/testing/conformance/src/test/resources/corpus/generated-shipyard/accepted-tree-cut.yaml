about: The tree of cranes ends at its third level.
do: create
object:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: tree-cut
  spec:
    image: x
    crane:
      tons: 1
      below:
        tons: 2
        below:
          tons: 3
          below:
            tons: 4
answer:
  code: 201
  warnings:
  - unknown field "spec.crane.below.below.below"
  object:
    apiVersion: generated.corpus.example/v1alpha1
    kind: Shipyard
    metadata:
      generation: 1
      name: tree-cut
    spec:
      crane:
        below:
          below:
            tons: 3
          tons: 2
        tons: 1
      image: x
