do: create
object:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: from-template
    namespace: corpus
  spec:
    target:
      template:
        data:
          a: '{{ .b }}'
        templateFrom:
        - configMap:
            name: c
            items:
            - key: k
        - literal: x
          target: Labels
    dataFrom:
    - extract:
        key: k
      rewrite:
      - regexp:
          source: a
          target: b
answer:
  code: 201
  object:
    apiVersion: secrets.corpus.example/v1
    kind: ExternalSecret
    metadata:
      generation: 1
      name: from-template
      namespace: corpus
    spec:
      dataFrom:
      - extract:
          decodingStrategy: None
          key: k
        rewrite:
        - regexp:
            source: a
            target: b
      refreshInterval: 1h0m0s
      target:
        creationPolicy: Owner
        deletionPolicy: Retain
        template:
          data:
            a: '{{ .b }}'
          engineVersion: v2
          mergePolicy: Replace
          templateFrom:
          - configMap:
              items:
              - key: k
                templateAs: Values
              name: c
            target: Data
          - literal: x
            target: Labels
