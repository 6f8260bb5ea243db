do: create
object:
  apiVersion: deep.corpus.example/v1
  kind: Nest
  metadata:
    name: bottom-length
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
                                                    leaf: toolonger
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Nest.deep.corpus.example "bottom-length" is invalid: [spec.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.leaf:
      Too long: may not be more than 8 bytes, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
      correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 8 bytes'
      field: spec.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.leaf
