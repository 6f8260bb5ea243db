do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: labels-no-text
  spec:
    raw:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        labels:
          a: 1
answer:
  code: 400
  status:
    reason: BadRequest
    message: 'Bundle in version "v1" cannot be handled as a Bundle: spec.raw.metadata: Invalid value: {"labels":{"a":1}}: json: cannot unmarshal
      number into Go struct field ObjectMeta.labels of type string'
