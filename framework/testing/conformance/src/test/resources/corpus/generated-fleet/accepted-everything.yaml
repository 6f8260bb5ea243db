do: create
object:
  apiVersion: generated.corpus.example/v1
  kind: Fleet
  metadata:
    name: everything
    namespace: corpus
  spec:
    captain: Nemo
    ships: 3
    minShips: 2
    maxShips: 5
    flag: NL
    engine: sail
    hulls:
    - name: a
      length: 10
      width: 3
      compartments:
      - number: 1
        doors:
        - x
      - number: 2
        flooded: true
    decks:
    - - 1
      - 2
    - []
    crews:
      day:
      - name: a
      - name: b
        rank: MATE
      night: []
    stores:
      hold:
        coal: 5Ti
        water: 3
    labels:
      a: b
    ports:
    - x
    - y
    - x
    maxUnavailable: 25%
    fuel: '1.5'
    cargo:
      a: 1Gi
      b: 2
    remark: null
    extras:
      a: {}
      b:
        c:
        - 1
        - null
    departs: '2026-01-01T00:00:00Z'
    if-late: true
    load: 0.99
answer:
  code: 201
  warnings:
  - unknown field "spec.extras.b.c"
  object:
    apiVersion: generated.corpus.example/v1
    kind: Fleet
    metadata:
      generation: 1
      name: everything
      namespace: corpus
    spec:
      captain: Nemo
      cargo:
        a: 1Gi
        b: 2
      crews:
        day:
        - name: a
          rank: SAILOR
        - name: b
          rank: MATE
        night: []
      decks:
      - - 1
        - 2
      - []
      departs: '2026-01-01T00:00:00Z'
      engine: sail
      extras:
        a: {}
        b: {}
      flag: NL
      fuel: '1.5'
      hulls:
      - compartments:
        - doors:
          - x
          flooded: false
          number: 1
        - flooded: true
          number: 2
        length: 10
        name: a
        width: 3
      if-late: true
      labels:
        a: b
      load: 0.99
      maxShips: 5
      maxUnavailable: 25%
      minShips: 2
      ports:
      - x
      - y
      - x
      remark: null
      ships: 3
      stores:
        hold:
          coal: 5Ti
          water: 3
