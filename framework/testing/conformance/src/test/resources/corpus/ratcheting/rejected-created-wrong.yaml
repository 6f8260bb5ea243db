do: create
object:
  apiVersion: rules3.corpus.example/v1
  kind: Ratchet
  metadata:
    name: created-wrong
    namespace: corpus
  spec:
    name: TOOLONG
    level: 99
    kind: C
    list:
    - long
    - x
    items:
    - key: a
      value: toolong
    - key: b
      value: bad
      n: 9
    - key: c
      value: ok
    map:
      a: toolong
    cross:
      min: 5
      max: 1
    word: abc
    fmt: nope
    atomic:
    - v: toolong
    set:
    - toolong
    - a
    optional: {}
    un:
      a: '1'
      b: '2'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ratchet.rules3.corpus.example "created-wrong" is invalid: [spec.atomic[0].v: Too long: may not be more than 3 bytes, spec.kind:
      Unsupported value: "C": supported values: "A", "B", spec.list[0]: Too long: may not be more than 3 bytes, spec.set[0]: Too long: may not
      be more than 3 bytes, spec.name: Too long: may not be more than 5 bytes, <nil>: Invalid value: "": "spec.un" must validate one and only
      one schema (oneOf). Found 2 valid alternatives, spec.level: Invalid value: 99: spec.level in body should be less than or equal to 10, spec.optional:
      Invalid value: 0: spec.optional in body should have at least 1 properties, spec.fmt: Invalid value: "nope": spec.fmt in body must be of
      type ipv4: "nope", spec.items[0].value: Too long: may not be more than 3 bytes, spec.items[1].n: Invalid value: 9: spec.items[1].n in body
      should be less than or equal to 5, spec.map.a: Too long: may not be more than 3 bytes, <nil>: Invalid value: null: some validation rules
      were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.un" must validate one and only one schema (oneOf). Found 2 valid alternatives'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 3 bytes'
      field: spec.atomic[0].v
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "nope": spec.fmt in body must be of type ipv4: "nope"'
      field: spec.fmt
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 3 bytes'
      field: spec.items[0].value
    - reason: FieldValueInvalid
      message: 'Invalid value: 9: spec.items[1].n in body should be less than or equal to 5'
      field: spec.items[1].n
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "C": supported values: "A", "B"'
      field: spec.kind
    - reason: FieldValueInvalid
      message: 'Invalid value: 99: spec.level in body should be less than or equal to 10'
      field: spec.level
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 3 bytes'
      field: spec.list[0]
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 3 bytes'
      field: spec.map.a
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 5 bytes'
      field: spec.name
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.optional in body should have at least 1 properties'
      field: spec.optional
    - reason: FieldValueTooLong
      message: 'Too long: may not be more than 3 bytes'
      field: spec.set[0]
