do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: patterns-not
    namespace: corpus
  spec:
    pat1: abc
    pat2: '12'
    pat3: a1
    len: a
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "patterns-not" is invalid: [spec.pat3: Invalid value: "a1": spec.pat3 in body should match ''^\p{L}+$'',
      spec.pat1: Invalid value: "abc": spec.pat1 in body should match ''^(a|b)+$'', spec.pat2: Invalid value: "12": spec.pat2 in body should match
      ''\d{3}'', spec.len: Invalid value: "a": spec.len in body should be at least 2 chars long]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "a": spec.len in body should be at least 2 chars long'
      field: spec.len
    - reason: FieldValueInvalid
      message: 'Invalid value: "abc": spec.pat1 in body should match ''^(a|b)+$'''
      field: spec.pat1
    - reason: FieldValueInvalid
      message: 'Invalid value: "12": spec.pat2 in body should match ''\d{3}'''
      field: spec.pat2
    - reason: FieldValueInvalid
      message: 'Invalid value: "a1": spec.pat3 in body should match ''^\p{L}+$'''
      field: spec.pat3
