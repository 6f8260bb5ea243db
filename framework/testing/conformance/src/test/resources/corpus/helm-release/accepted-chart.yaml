about: The default of the status comes with the first read.
do: create
object:
  apiVersion: releases.corpus.example/v2
  kind: HelmRelease
  metadata:
    name: chart
    namespace: corpus
  spec:
    interval: 5m
    chart:
      spec:
        chart: x
        sourceRef:
          kind: HelmRepository
          name: r
    values:
      a:
      - null
      - b: null
      n: 1
answer:
  code: 201
  object:
    apiVersion: releases.corpus.example/v2
    kind: HelmRelease
    metadata:
      generation: 1
      name: chart
      namespace: corpus
    spec:
      chart:
        spec:
          chart: x
          reconcileStrategy: ChartVersion
          sourceRef:
            kind: HelmRepository
            name: r
          version: '*'
      interval: 5m
      values:
        a:
        - null
        - b: null
        n: 1
    status:
      observedGeneration: -1
