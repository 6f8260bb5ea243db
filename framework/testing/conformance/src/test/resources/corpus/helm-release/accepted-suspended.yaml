before:
  apiVersion: releases.corpus.example/v2
  kind: HelmRelease
  metadata:
    name: suspended
    namespace: corpus
  spec:
    interval: 5m
    chart:
      spec:
        chart: x
        sourceRef:
          kind: HelmRepository
          name: r
do: merge
object:
  apiVersion: releases.corpus.example/v2
  kind: HelmRelease
  metadata:
    name: suspended
    namespace: corpus
  spec:
    suspend: true
answer:
  code: 200
  object:
    apiVersion: releases.corpus.example/v2
    kind: HelmRelease
    metadata:
      generation: 2
      name: suspended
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
      suspend: true
    status:
      observedGeneration: -1
