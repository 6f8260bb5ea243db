do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Voyage
  metadata:
    name: new-read-old
    namespace: corpus
  spec:
    from: a
    to: b
    legs:
    - port: x
readAs: v1beta1
answer:
  code: 201
  object:
    apiVersion: generated.corpus.example/v1
    kind: Voyage
    metadata:
      generation: 1
      name: new-read-old
      namespace: corpus
    spec:
      from: a
      legs:
      - hours: 12
        port: x
      to: b
  read:
    code: 200
    warnings:
    - 'Voyage v1beta1 is going: use v1'
    object:
      apiVersion: generated.corpus.example/v1beta1
      kind: Voyage
      metadata:
        generation: 1
        name: new-read-old
        namespace: corpus
      spec:
        from: a
        to: b
