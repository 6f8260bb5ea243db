about: 'An apply of one listener leaves the other alone: listeners are a map by name.'
before:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: listener-added-by-apply
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: http
      port: 80
      protocol: HTTP
do: apply
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: listener-added-by-apply
    namespace: corpus
  spec:
    listeners:
    - name: alt
      port: 8080
      protocol: HTTP
answer:
  code: 200
  object:
    apiVersion: mesh2.corpus.example/v1
    kind: Gateway
    metadata:
      generation: 2
      name: listener-added-by-apply
      namespace: corpus
    spec:
      gatewayClassName: g
      listeners:
      - allowedRoutes:
          namespaces:
            from: Same
        name: http
        port: 80
        protocol: HTTP
      - allowedRoutes:
          namespaces:
            from: Same
        name: alt
        port: 8080
        protocol: HTTP
    status:
      conditions:
      - lastTransitionTime: '1970-01-01T00:00:00Z'
        message: waiting
        reason: Pending
        status: Unknown
        type: Accepted
