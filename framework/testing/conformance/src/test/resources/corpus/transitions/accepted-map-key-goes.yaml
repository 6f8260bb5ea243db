about: A key that goes has nothing to be compared with.
before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: map-key-goes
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
    name: map-key-goes
    namespace: corpus
  spec:
    map:
      a: null
      b: 5
answer:
  code: 200
  object:
    apiVersion: rules2.corpus.example/v1
    kind: Transition
    metadata:
      generation: 2
      name: map-key-goes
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
        b: 5
      nested:
        deep:
          deeper:
            value: 1
      once: b
      opt: ab
      phase: New
      replicas: 3
      set:
      - x
