before:
  apiVersion: generated.corpus.example/v1
  kind: Voyage
  metadata:
    name: status
    namespace: corpus
  spec:
    from: a
    to: b
do: merge
subresource: status
object:
  apiVersion: generated.corpus.example/v1
  kind: Voyage
  metadata:
    name: status
    namespace: corpus
  status:
    observedGeneration: 1
    conditions:
    - type: Ready
      extra: 1
answer:
  code: 200
  warnings:
  - unknown field "status.conditions[0].extra"
  object:
    apiVersion: generated.corpus.example/v1
    kind: Voyage
    metadata:
      generation: 1
      name: status
      namespace: corpus
    spec:
      from: a
      to: b
    status:
      conditions:
      - type: Ready
      observedGeneration: 1
