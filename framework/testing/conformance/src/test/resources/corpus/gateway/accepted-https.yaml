do: create
object:
  apiVersion: mesh2.corpus.example/v1
  kind: Gateway
  metadata:
    name: https
    namespace: corpus
  spec:
    gatewayClassName: g
    listeners:
    - name: http
      port: 80
      protocol: HTTP
    - name: https
      port: 443
      protocol: HTTPS
      hostname: a.b
      tls:
        certificateRefs:
        - name: c
      allowedRoutes:
        namespaces:
          from: Selector
          selector:
            matchLabels:
              a: b
    addresses:
    - value: 1.2.3.4
    - type: Hostname
      value: x
answer:
  code: 201
  object:
    apiVersion: mesh2.corpus.example/v1
    kind: Gateway
    metadata:
      generation: 1
      name: https
      namespace: corpus
    spec:
      addresses:
      - type: IPAddress
        value: 1.2.3.4
      - type: Hostname
        value: x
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
            from: Selector
            selector:
              matchLabels:
                a: b
        hostname: a.b
        name: https
        port: 443
        protocol: HTTPS
        tls:
          certificateRefs:
          - kind: Secret
            name: c
          mode: Terminate
    status:
      conditions:
      - lastTransitionTime: '1970-01-01T00:00:00Z'
        message: waiting
        reason: Pending
        status: Unknown
        type: Accepted
