before:
  apiVersion: generated.corpus.example/v1
  kind: Voyage
  metadata:
    name: old-update
    namespace: corpus
  spec:
    from: a
    to: b
    legs:
    - port: x
do: merge
object:
  apiVersion: generated.corpus.example/v1beta1
  kind: Voyage
  metadata:
    name: old-update
    namespace: corpus
  spec:
    route: x
readAs: v1
answer:
  code: 200
  warnings:
  - 'Voyage v1beta1 is going: use v1'
  object:
    apiVersion: generated.corpus.example/v1beta1
    kind: Voyage
    metadata:
      generation: 2
      name: old-update
      namespace: corpus
    spec:
      from: a
      to: b
  read:
    code: 200
    object:
      apiVersion: generated.corpus.example/v1
      kind: Voyage
      metadata:
        generation: 2
        name: old-update
        namespace: corpus
      spec:
        from: a
        to: b
