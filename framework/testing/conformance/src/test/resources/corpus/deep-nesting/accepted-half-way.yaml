do: create
object:
  apiVersion: deep.corpus.example/v1
  kind: Nest
  metadata:
    name: half-way
    namespace: corpus
  spec:
    level:
      level:
        level:
          level:
            level:
              level:
                level:
                  level:
                    level:
                      level:
                        level:
                          level:
                            other: 1
                            list:
                            - {}
answer:
  code: 201
  warnings:
  - unknown field "spec.level.level.level.level.level.level.level.level.level.level.level.level.list"
  - unknown field "spec.level.level.level.level.level.level.level.level.level.level.level.level.other"
  object:
    apiVersion: deep.corpus.example/v1
    kind: Nest
    metadata:
      generation: 1
      name: half-way
      namespace: corpus
    spec:
      level:
        level:
          level:
            level:
              level:
                level:
                  level:
                    level:
                      level:
                        level:
                          level:
                            level:
                              note: n11
                            note: n12
                          note: n13
                        note: n14
                      note: n15
                    note: n16
                  note: n17
                note: n18
              note: n19
            note: n20
          note: n21
        note: n22
      note: n23
