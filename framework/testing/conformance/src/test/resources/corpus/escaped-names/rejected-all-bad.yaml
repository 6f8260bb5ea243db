do: create
object:
  apiVersion: rules5.corpus.example/v1
  kind: Escaped
  metadata:
    name: all-bad
    namespace: corpus
  spec:
    namespace: bad
    if: bad
    in: bad
    dash-ed: bad
    dot.ted: bad
    sla/shed: 13
    __under__: bad
    'true': false
    self: bad
    type: bad
    size: 13
    string: bad
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Escaped.rules5.corpus.example "all-bad" is invalid: [spec: Invalid value: namespace is bad, spec: Invalid value: if is bad, spec:
      Invalid value: in is bad, spec: Invalid value: dashed is bad, spec: Invalid value: dotted is bad, spec: Invalid value: slashed is bad, spec:
      Invalid value: under is bad, spec: Invalid value: true is bad, spec: Invalid value: self is bad, spec: Invalid value: type is bad, spec:
      Invalid value: size is bad, spec: Invalid value: string is bad]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: dashed is bad'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: dotted is bad'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: if is bad'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: in is bad'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: namespace is bad'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: self is bad'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: size is bad'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: slashed is bad'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: string is bad'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: true is bad'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: type is bad'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: under is bad'
      field: spec
