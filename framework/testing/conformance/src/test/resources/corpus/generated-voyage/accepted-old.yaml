do: create
object:
  apiVersion: generated.corpus.example/v1beta1
  kind: Voyage
  metadata:
    name: old
    namespace: corpus
  spec:
    from: a
    to: b
    route: a-b
readAs: v1
answer:
  code: 201
  warnings:
  - 'Voyage v1beta1 is going: use v1'
  object:
    apiVersion: generated.corpus.example/v1beta1
    kind: Voyage
    metadata:
      generation: 1
      name: old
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
        generation: 1
        name: old
        namespace: corpus
      spec:
        from: a
        to: b
