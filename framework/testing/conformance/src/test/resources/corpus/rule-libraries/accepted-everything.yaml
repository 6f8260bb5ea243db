do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: everything
    namespace: corpus
  spec:
    ip: 10.0.0.1
    subnet: 10.0.0.0/8
    url: https://a.corpus.example/x
    cpu: 2
    memory: 1Gi
    name: abc
    words: []
    numbers: []
    version: 2.0.0+b
    text: q
    pattern: '1.2'
    when: '2099-01-01T00:00:00+02:00'
    howLong: 1s
    date: '2026-11-23'
    blob: YWJj
    flags:
      x: true
    ratio: 3
    both: 6
    optional:
      a: '1'
      b: '2'
answer:
  code: 201
  object:
    apiVersion: rules.corpus.example/v1
    kind: Ruled
    metadata:
      generation: 1
      name: everything
      namespace: corpus
    spec:
      blob: YWJj
      both: 6
      cpu: 2
      date: '2026-11-23'
      flags:
        x: true
      howLong: 1s
      ip: 10.0.0.1
      memory: 1Gi
      name: abc
      numbers: []
      optional:
        a: '1'
        b: '2'
      pattern: '1.2'
      ratio: 3
      subnet: 10.0.0.0/8
      text: q
      url: https://a.corpus.example/x
      version: 2.0.0+b
      when: '2099-01-01T00:00:00+02:00'
      words: []
