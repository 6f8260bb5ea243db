do: create
object:
  apiVersion: deep.corpus.example/v1
  kind: Nest
  metadata:
    name: bottom-type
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
                                                    num: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Nest.deep.corpus.example "bottom-type" is invalid: [spec.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.num:
      Invalid value: "string": spec.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.num
      in body must be of type integer: "string", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
      correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.num
        in body must be of type integer: "string"'
      field: spec.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.level.num
