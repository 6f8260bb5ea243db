about: Free configuration of a webhook is kept, and so are its nulls.
do: create
object:
  apiVersion: pki2.corpus.example/v1
  kind: ClusterIssuer
  metadata:
    name: acme
  spec:
    acme:
      server: https://acme.corpus.example/dir
      email: me@corpus.example
      privateKeySecretRef:
        name: k
        key: tls.key
      solvers:
      - dns01:
          webhook:
            groupName: g
            solverName: s
            config:
              a:
              - 1
              - null
              - b: null
              c: 1.5
      - http01:
          ingress:
            className: nginx
        selector:
          matchLabels:
            a: b
answer:
  code: 201
  object:
    apiVersion: pki2.corpus.example/v1
    kind: ClusterIssuer
    metadata:
      generation: 1
      name: acme
    spec:
      acme:
        email: me@corpus.example
        privateKeySecretRef:
          key: tls.key
          name: k
        server: https://acme.corpus.example/dir
        solvers:
        - dns01:
            webhook:
              config:
                a:
                - 1
                - null
                - b: null
                c: 1.5
              groupName: g
              solverName: s
        - http01:
            ingress:
              className: nginx
          selector:
            matchLabels:
              a: b
