do: create
object:
  apiVersion: releases.corpus.example/v2
  kind: HelmRelease
  metadata:
    name: chart-ref-read-old
    namespace: corpus
  spec:
    interval: 1h30m
    chartRef:
      kind: OCIRepository
      name: x
readAs: v2beta2
answer:
  code: 201
  object:
    apiVersion: releases.corpus.example/v2
    kind: HelmRelease
    metadata:
      generation: 1
      name: chart-ref-read-old
      namespace: corpus
    spec:
      chartRef:
        kind: OCIRepository
        name: x
      interval: 1h30m
    status:
      observedGeneration: -1
  read:
    code: 200
    warnings:
    - v2beta2 HelmRelease is deprecated, upgrade to v2
    object:
      apiVersion: releases.corpus.example/v2beta2
      kind: HelmRelease
      metadata:
        generation: 1
        name: chart-ref-read-old
        namespace: corpus
      spec:
        interval: 1h30m
      status:
        observedGeneration: -1
