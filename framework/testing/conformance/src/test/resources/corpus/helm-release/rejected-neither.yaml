do: create
object:
  apiVersion: releases.corpus.example/v2
  kind: HelmRelease
  metadata:
    name: neither
    namespace: corpus
  spec:
    interval: 5m
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HelmRelease.releases.corpus.example "neither" is invalid: spec: Invalid value: either chart or chartRef must be set'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: either chart or chartRef must be set'
      field: spec
