do: create
object:
  apiVersion: releases.corpus.example/v2beta2
  kind: HelmRelease
  metadata:
    name: old-without-chart
    namespace: corpus
  spec:
    interval: 5m
answer:
  code: 422
  warnings:
  - v2beta2 HelmRelease is deprecated, upgrade to v2
  status:
    reason: Invalid
    message: 'HelmRelease.releases.corpus.example "old-without-chart" is invalid: spec: Invalid value: chart must be set'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: chart must be set'
      field: spec
