before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: opened
    namespace: corpus
  spec:
    fixed: a
    once: b
    phase: New
    counter: 5
    opt: ab
    items:
    - name: i
      size: 3
      kind: k
    - name: l
      size: 1
      locked: true
    set:
    - x
    map:
      a: 1
    free:
      q: 1
    nested:
      deep:
        deeper:
          value: 1
    replicas: 3
do: merge
object:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: opened
    namespace: corpus
  spec:
    phase: Open
answer:
  code: 200
  object:
    apiVersion: rules2.corpus.example/v1
    kind: Transition
    metadata:
      generation: 2
      name: opened
      namespace: corpus
    spec:
      counter: 5
      fixed: a
      free:
        q: 1
      items:
      - kind: k
        name: i
        size: 3
      - locked: true
        name: l
        size: 1
      map:
        a: 1
      nested:
        deep:
          deeper:
            value: 1
      once: b
      opt: ab
      phase: Open
      replicas: 3
      set:
      - x
