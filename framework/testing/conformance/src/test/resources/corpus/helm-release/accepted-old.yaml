do: create
object:
  apiVersion: releases.corpus.example/v2beta2
  kind: HelmRelease
  metadata:
    name: old
    namespace: corpus
  spec:
    interval: 5m
    chart:
      spec:
        chart: x
        sourceRef:
          kind: HelmRepository
          name: r
    chartRef:
      kind: OCIRepository
      name: x
readAs: v2
answer:
  code: 201
  warnings:
  - unknown field "spec.chartRef"
  - v2beta2 HelmRelease is deprecated, upgrade to v2
  object:
    apiVersion: releases.corpus.example/v2beta2
    kind: HelmRelease
    metadata:
      generation: 1
      name: old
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
    status:
      observedGeneration: -1
  read:
    code: 200
    object:
      apiVersion: releases.corpus.example/v2
      kind: HelmRelease
      metadata:
        generation: 1
        name: old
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
      status:
        observedGeneration: -1
