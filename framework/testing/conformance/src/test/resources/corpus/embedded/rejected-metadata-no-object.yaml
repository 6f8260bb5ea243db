do: create
object:
  apiVersion: templates.corpus.example/v1
  kind: Bundle
  metadata:
    name: metadata-no-object
  spec:
    raw:
      apiVersion: v1
      kind: ConfigMap
      metadata: x
answer:
  code: 400
  status:
    reason: BadRequest
    message: 'Bundle in version "v1" cannot be handled as a Bundle: spec.raw.metadata: Invalid value: "x": json: cannot unmarshal string into
      Go value of type v1.ObjectMeta'
