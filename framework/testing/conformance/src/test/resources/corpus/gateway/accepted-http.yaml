do: create
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: http
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: http
      port: 80
      protocol: HTTP
answer:
  code: 201
  object:
    apiVersion: mesh2.corpus.example/v1
    kind: Gateway
    metadata:
      generation: 1
      name: http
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
    status:
      conditions:
      - lastTransitionTime: '1970-01-01T00:00:00Z'
        message: waiting
        reason: Pending
        status: Unknown
        type: Accepted
