do: create
object:
  apiVersion: mesh.corpus.example/v1
  kind: HTTPRoute
  metadata:
    name: parents-twice
    namespace: corpus
  spec:
    parentRefs:
    - name: gw
    - name: gw
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HTTPRoute.mesh.corpus.example "parents-twice" is invalid: spec.parentRefs: Invalid value: each parent once'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: each parent once'
      field: spec.parentRefs
