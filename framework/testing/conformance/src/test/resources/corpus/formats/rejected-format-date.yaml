do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-date
    namespace: corpus
  spec:
    Date: '2026-02-30'
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-date" is invalid: spec.Date: Invalid value: "2026-02-30": spec.Date in body must be of
      type date: "2026-02-30"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "2026-02-30": spec.Date in body must be of type date: "2026-02-30"'
      field: spec.Date
