do: create
object:
  apiVersion: deep.corpus.example/v1
  kind: Nest
  metadata:
    name: bottom-rule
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
                                                    num: 100
                                                    leaf: abc
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Nest.deep.corpus.example "bottom-rule" is invalid: spec.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level:
      Invalid value: at the bottom: abc'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: at the bottom: abc'
      field: spec.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level
