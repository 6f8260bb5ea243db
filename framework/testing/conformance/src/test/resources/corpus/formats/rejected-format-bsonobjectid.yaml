do: create
object:
  apiVersion: values2.corpus.example/v1
  kind: Formatted
  metadata:
    name: format-bsonobjectid
    namespace: corpus
  spec:
    Bsonobjectid: xyz
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Formatted.values2.corpus.example "format-bsonobjectid" is invalid: spec.Bsonobjectid: Invalid value: "xyz": spec.Bsonobjectid in
      body must be of type bsonobjectid: "xyz"'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "xyz": spec.Bsonobjectid in body must be of type bsonobjectid: "xyz"'
      field: spec.Bsonobjectid
