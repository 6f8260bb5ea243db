do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Voyage
  metadata:
    name: plain
    namespace: corpus
  spec:
    from: a
    to: b
    legs:
    - port: x
    - port: y
      hours: 3
answer:
  code: 201
  object:
    apiVersion: generated.corpus.example/v1
    kind: Voyage
    metadata:
      generation: 1
      name: plain
      namespace: corpus
    spec:
      from: a
      legs:
      - hours: 12
        port: x
      - hours: 3
        port: y
      to: b
