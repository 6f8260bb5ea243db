do: create
object:
  apiVersion: releases.corpus.example/v2
  kind: HelmRelease
  metadata:
    name: both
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
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HelmRelease.releases.corpus.example "both" is invalid: spec: Invalid value: either chart or chartRef must be set'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: either chart or chartRef must be set'
      field: spec
