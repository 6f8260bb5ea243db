do: create
query: fieldValidation=Strict
object:
  apiVersion: deep.corpus.example/v1
  kind: Nest
  metadata:
    name: strict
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
                                                    extra: 1
answer:
  code: 400
  status:
    reason: BadRequest
    message: 'Nest in version "v1" cannot be handled as a Nest: strict decoding error: unknown field "spec.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.extra"'
