about: An update with an old version.
before:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: stale
    namespace: corpus
  spec:
    routes: []
do: update
object:
  apiVersion: routes.corpus.example/v1
  kind: IngressRoute
  metadata:
    name: stale
    resourceVersion: '1'
    namespace: corpus
  spec:
    routes: []
answer:
  code: 409
  status:
    reason: Conflict
    message: 'Operation cannot be fulfilled on ingressroutes.routes.corpus.example "stale": the object has been modified; please apply your changes
      to the latest version and try again'
