do: create
query: fieldValidation=Strict
object:
  apiVersion: large.corpus.example/v1
  kind: Appliance
  metadata:
    name: strict
    namespace: corpus
  spec:
    section0:
      field18: 1
    section12: {}
    section1:
      field11:
        name: a
        x: 1
      field14:
      - k: a
        w: 1
answer:
  code: 400
  status:
    reason: BadRequest
    message: 'Appliance in version "v1" cannot be handled as a Appliance: strict decoding error: unknown field "spec.section0.field18", unknown
      field "spec.section1.field11.x", unknown field "spec.section1.field14[0].w", unknown field "spec.section12"'
