do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: patterns
    namespace: corpus
  spec:
    pat1: abab
    pat2: x123y
    pat3: Zürich
    len: äöü
answer:
  code: 201
  object:
    apiVersion: values2.corpus.example/v1
    kind: Formatted
    metadata:
      generation: 1
      name: patterns
      namespace: corpus
    spec:
      len: äöü
      pat1: abab
      pat2: x123y
      pat3: Zürich
