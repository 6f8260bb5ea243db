do: create
query: fieldValidation=Strict
object:
  apiVersion: generated.corpus.example/v1
  kind: Voyage
  metadata:
    name: strict
    namespace: corpus
  spec:
    from: a
    to: b
    route: x
    legs:
    - port: a
      days: 1
answer:
  code: 400
  status:
    reason: BadRequest
    message: 'Voyage in version "v1" cannot be handled as a Voyage: strict decoding error: unknown field "spec.legs[0].days", unknown field "spec.route"'
