do: create
object:
  apiVersion: rules.corpus.example/v1
  kind: Ruled
  metadata:
    name: all-at-once
    namespace: corpus
  spec:
    ip: 127.0.0.1
    subnet: 0.0.0.0/0
    url: http://a.b
    cpu: '-1'
    memory: '1.5'
    name: A_b
    words:
    - Z
    - stop
    numbers:
    - 11
    - 95
    version: 5.0.0
    text: '0 '
    pattern: 1-2-3
    when: '2100-01-01T00:00:00Z'
    howLong: 10ms
    date: '2026-11-22'
    blob: c2VjcmV0
    flags: {}
    ratio: 2.5
    optional:
      a: x
      b: x
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Ruled.rules.corpus.example "all-at-once" is invalid: [spec.words: Invalid value: a stop word, spec.words: Invalid value: lower case
      first, spec.howLong: Invalid value: "10ms": at least a second, spec.date: Invalid value: "2026-11-22": not on Sundays, spec.cpu: Invalid
      value: "-1": more than nothing, spec.memory: Invalid value: "1.5": a whole number, spec.text: Invalid value: "0 ": begins with 0, spec.text:
      Invalid value: "0 ": spaces around, spec.pattern: Invalid value: "1-2-3": too many numbers, spec.pattern: Invalid value: "1-2-3": only a-z,
      0-9 and dots: 1-2-3, spec.when: Invalid value: "2100-01-01T00:00:00Z": too late, spec.subnet: Invalid value: "0.0.0.0/0": at least /8, spec.url:
      Invalid value: "http://a.b": https only, spec.url: Invalid value: "http://a.b": host elsewhere, spec.numbers: Invalid value: sum is more
      than 100, spec.numbers: Invalid value: max, spec.numbers: Invalid value: unknown number, spec.version: Invalid value: "5.0.0": before 5.0.0,
      spec.blob: Invalid value: "c2VjcmV0": a secret, spec.flags: Invalid value: one flag exactly, spec.ratio: Invalid value: 2.5: whole or less
      than one, spec.optional: Invalid value: a is b, spec.ip: Invalid value: "127.0.0.1": no loopback, spec.name: Invalid value: "A_b": no label]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "c2VjcmV0": a secret'
      field: spec.blob
    - reason: FieldValueInvalid
      message: 'Invalid value: "-1": more than nothing'
      field: spec.cpu
    - reason: FieldValueInvalid
      message: 'Invalid value: "2026-11-22": not on Sundays'
      field: spec.date
    - reason: FieldValueInvalid
      message: 'Invalid value: one flag exactly'
      field: spec.flags
    - reason: FieldValueInvalid
      message: 'Invalid value: "10ms": at least a second'
      field: spec.howLong
    - reason: FieldValueInvalid
      message: 'Invalid value: "127.0.0.1": no loopback'
      field: spec.ip
    - reason: FieldValueInvalid
      message: 'Invalid value: "1.5": a whole number'
      field: spec.memory
    - reason: FieldValueInvalid
      message: 'Invalid value: "A_b": no label'
      field: spec.name
    - reason: FieldValueInvalid
      message: 'Invalid value: max'
      field: spec.numbers
    - reason: FieldValueInvalid
      message: 'Invalid value: sum is more than 100'
      field: spec.numbers
    - reason: FieldValueInvalid
      message: 'Invalid value: unknown number'
      field: spec.numbers
    - reason: FieldValueInvalid
      message: 'Invalid value: a is b'
      field: spec.optional
    - reason: FieldValueInvalid
      message: 'Invalid value: "1-2-3": only a-z, 0-9 and dots: 1-2-3'
      field: spec.pattern
    - reason: FieldValueInvalid
      message: 'Invalid value: "1-2-3": too many numbers'
      field: spec.pattern
    - reason: FieldValueInvalid
      message: 'Invalid value: 2.5: whole or less than one'
      field: spec.ratio
    - reason: FieldValueInvalid
      message: 'Invalid value: "0.0.0.0/0": at least /8'
      field: spec.subnet
    - reason: FieldValueInvalid
      message: 'Invalid value: "0 ": begins with 0'
      field: spec.text
    - reason: FieldValueInvalid
      message: 'Invalid value: "0 ": spaces around'
      field: spec.text
    - reason: FieldValueInvalid
      message: 'Invalid value: "http://a.b": host elsewhere'
      field: spec.url
    - reason: FieldValueInvalid
      message: 'Invalid value: "http://a.b": https only'
      field: spec.url
    - reason: FieldValueInvalid
      message: 'Invalid value: "5.0.0": before 5.0.0'
      field: spec.version
    - reason: FieldValueInvalid
      message: 'Invalid value: "2100-01-01T00:00:00Z": too late'
      field: spec.when
    - reason: FieldValueInvalid
      message: 'Invalid value: a stop word'
      field: spec.words
    - reason: FieldValueInvalid
      message: 'Invalid value: lower case first'
      field: spec.words
