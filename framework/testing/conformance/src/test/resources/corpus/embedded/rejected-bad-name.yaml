do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: bad-name
  spec:
    raw:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: A/B
        namespace: C D
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Bundle.templates.corpus.example "bad-name" is invalid: [spec.raw.metadata.name: Invalid value: "A/B": may not contain ''/'', spec.raw.metadata.namespace:
      Invalid value: "C D": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or ''-'', and must start and end with
      an alphanumeric character (e.g. ''my-name'',  or ''123-abc'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?'')]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "A/B": may not contain ''/'''
      field: spec.raw.metadata.name
    - reason: FieldValueInvalid
      message: 'Invalid value: "C D": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or ''-'', and must start and
        end with an alphanumeric character (e.g. ''my-name'',  or ''123-abc'', regex used for validation is ''[a-z0-9]([-a-z0-9]*[a-z0-9])?'')'
      field: spec.raw.metadata.namespace
