do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: path
    namespace: corpus
  spec:
    rules:
    - matches:
      - path:
          value: a//b c
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "path" is invalid: [spec.rules[0].matches[0].path.value: Invalid value: value must begin with ''/''
      unless it is a regular expression, spec.rules[0].matches[0].path: Invalid value: value must not contain ''//'', spec.rules[0].matches[0].path:
      Invalid value: the prefix has characters that no path has]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: the prefix has characters that no path has'
      field: spec.rules[0].matches[0].path
    - reason: FieldValueInvalid
      message: 'Invalid value: value must not contain ''//'''
      field: spec.rules[0].matches[0].path
    - reason: FieldValueInvalid
      message: 'Invalid value: value must begin with ''/'' unless it is a regular expression'
      field: spec.rules[0].matches[0].path.value
