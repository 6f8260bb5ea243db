do: create
object:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: routes-missing
    namespace: corpus
  spec:
    entryPoints:
    - web
answer:
  code: 422
  status:
    reason: Invalid
    message: 'IngressRoute.routes.corpus.example "routes-missing" is invalid: spec.routes: Required value'
    causes:
    - reason: FieldValueRequired
      message: Required value
      field: spec.routes
