do: create
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: maps-of-everything
    namespace: corpus
  spec:
    placement:
      all:
        nodeAffinity:
          x:
          - 1
        tolerations:
        - {}
        - key: a
      mon:
        unknown: 1
    resources:
      osd:
        requests:
          cpu: 500m
          example.com/x: 1
    labels:
      osd:
        a: b
    logCollector:
      maxLogSize: 500M
      weights:
        a:
        - 0
        - 0.5
        - 1
        b: []
answer:
  code: 201
  warnings:
  - unknown field "spec.placement.mon.unknown"
  object:
    apiVersion: storage.corpus.example/v1
    kind: StorageCluster
    metadata:
      generation: 1
      name: maps-of-everything
      namespace: corpus
    spec:
      labels:
        osd:
          a: b
      logCollector:
        maxLogSize: 500M
        weights:
          a:
          - 0
          - 0.5
          - 1
          b: []
      mon:
        count: 3
      placement:
        all:
          nodeAffinity:
            x:
            - 1
          tolerations:
          - {}
          - key: a
        mon: {}
      resources:
        osd:
          requests:
            cpu: 500m
            example.com/x: 1
