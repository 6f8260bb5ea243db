about: Values may be anything at all.
do: create
object:
  apiVersion: releases.corpus.example/v2
  kind: HelmRelease
  metadata:
    name: values-scalar
    namespace: corpus
  spec:
    interval: 5m
    chart:
      spec:
        chart: x
        sourceRef:
          kind: HelmRepository
          name: r
    values: text
answer:
  code: 201
  object:
    apiVersion: releases.corpus.example/v2
    kind: HelmRelease
    metadata:
      generation: 1
      name: values-scalar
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
      values: text
    status:
      observedGeneration: -1
