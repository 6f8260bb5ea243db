do: create
object:
  apiVersion: releases.corpus.example/v2
  kind: HelmRelease
  metadata:
    name: interval
    namespace: corpus
  spec:
    interval: 5 minutes
    chart:
      spec:
        chart: x
        sourceRef:
          kind: HelmRepository
          name: r
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HelmRelease.releases.corpus.example "interval" is invalid: spec.interval: Invalid value: "5 minutes": spec.interval in body should
      match ''^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$'''
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "5 minutes": spec.interval in body should match ''^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$'''
      field: spec.interval
