do: create
object:
  apiVersion: flows.corpus.example/v1
  kind: Workflow
  metadata:
    name: claim-bad-labels
    namespace: corpus
  spec:
    templates:
    - name: main
      container:
        image: x
    volumeClaimTemplates:
    - apiVersion: a/b/c
      kind: bad kind
      metadata:
        name: A_B
        labels:
          a b: c d
        annotations:
          x y: '1'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Workflow.flows.corpus.example "claim-bad-labels" is invalid: [spec.volumeClaimTemplates[0].apiVersion: Invalid value: "a/b/c": unexpected
      GroupVersion string: a/b/c, spec.volumeClaimTemplates[0].kind: Invalid value: "bad kind": may have mixed case, but should otherwise match:
      a DNS-1035 label must consist of lower case alphanumeric characters or ''-'', start with an alphabetic character, and end with an alphanumeric
      character (e.g. ''my-name'',  or ''abc-123'', regex used for validation is ''[a-z]([-a-z0-9]*[a-z0-9])?''), spec.volumeClaimTemplates[0].metadata.labels:
      Invalid value: "a b": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric
      character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]''),
      spec.volumeClaimTemplates[0].metadata.labels: Invalid value: "c d": a valid label must be an empty string or consist of alphanumeric characters,
      ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex used
      for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?''), spec.volumeClaimTemplates[0].metadata.annotations: Invalid value: "x
      y": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g.
      ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "a/b/c": unexpected GroupVersion string: a/b/c'
      field: spec.volumeClaimTemplates[0].apiVersion
    - reason: FieldValueInvalid
      message: 'Invalid value: "bad kind": may have mixed case, but should otherwise match: a DNS-1035 label must consist of lower case alphanumeric
        characters or ''-'', start with an alphabetic character, and end with an alphanumeric character (e.g. ''my-name'',  or ''abc-123'', regex
        used for validation is ''[a-z]([-a-z0-9]*[a-z0-9])?'')'
      field: spec.volumeClaimTemplates[0].kind
    - reason: FieldValueInvalid
      message: 'Invalid value: "x y": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an
        alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')'
      field: spec.volumeClaimTemplates[0].metadata.annotations
    - reason: FieldValueInvalid
      message: 'Invalid value: "a b": name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an
        alphanumeric character (e.g. ''MyName'',  or ''my.name'',  or ''123-abc'', regex used for validation is ''([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'')'
      field: spec.volumeClaimTemplates[0].metadata.labels
    - reason: FieldValueInvalid
      message: 'Invalid value: "c d": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'', and
        must start and end with an alphanumeric character (e.g. ''MyValue'',  or ''my_value'',  or ''12345'', regex used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')'
      field: spec.volumeClaimTemplates[0].metadata.labels
