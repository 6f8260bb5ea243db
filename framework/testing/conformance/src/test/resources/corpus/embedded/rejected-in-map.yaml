do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: in-map
  spec:
    map:
      x:
        apiVersion: a/b/c
        kind: K k
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Bundle.templates.corpus.example "in-map" is invalid: [spec.map[x].apiVersion: Invalid value: "a/b/c": unexpected GroupVersion string:
      a/b/c, spec.map[x].kind: Invalid value: "K k": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case
      alphanumeric characters or ''-'', start with an alphabetic character, and end with an alphanumeric character (e.g. ''my-name'',  or ''abc-123'',
      regex used for validation is ''[a-z]([-a-z0-9]*[a-z0-9])?'')]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "a/b/c": unexpected GroupVersion string: a/b/c'
      field: spec.map[x].apiVersion
    - reason: FieldValueInvalid
      message: 'Invalid value: "K k": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case alphanumeric
        characters or ''-'', start with an alphabetic character, and end with an alphanumeric character (e.g. ''my-name'',  or ''abc-123'', regex
        used for validation is ''[a-z]([-a-z0-9]*[a-z0-9])?'')'
      field: spec.map[x].kind
