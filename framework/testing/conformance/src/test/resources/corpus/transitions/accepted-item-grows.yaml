before:
  apiVersion: rules2.corpus.example/v1
  kind: Transition
  metadata:
    name: item-grows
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
    name: item-grows
    namespace: corpus
  spec:
    items:
    - name: new
      size: 0
    - name: l
      size: 1
      locked: true
    - name: i
      size: 4
      kind: k
answer:
  code: 200
  object:
    apiVersion: rules2.corpus.example/v1
    kind: Transition
    metadata:
      generation: 2
      name: item-grows
      namespace: corpus
    spec:
      counter: 5
      fixed: a
      free:
        q: 1
      items:
      - name: new
        size: 0
      - locked: true
        name: l
        size: 1
      - kind: k
        name: i
        size: 4
      map:
        a: 1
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
