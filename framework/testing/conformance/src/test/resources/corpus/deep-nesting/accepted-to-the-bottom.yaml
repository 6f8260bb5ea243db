do: create
object:
  apiVersion: deep.corpus.example/v1
  kind: Nest
  metadata:
    name: to-the-bottom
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
                                                    leaf: x
                                                    num: 1
                                                    extra: 1
answer:
  code: 201
  warnings:
  - unknown field "spec.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.extra"
  object:
    apiVersion: deep.corpus.example/v1
    kind: Nest
    metadata:
      generation: 1
      name: to-the-bottom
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
                                                      leaf: x
                                                      num: 1
                                                    note: n0
                                                  note: n1
                                                note: n2
                                              note: n3
                                            note: n4
                                          note: n5
                                        note: n6
                                      note: n7
                                    note: n8
                                  note: n9
                                note: n10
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
