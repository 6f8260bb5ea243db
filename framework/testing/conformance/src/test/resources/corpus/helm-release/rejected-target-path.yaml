do: create
object:
  apiVersion: releases.corpus.example/v2
  kind: HelmRelease
  metadata:
    name: target-path
    namespace: corpus
  spec:
    interval: 5m
    chart:
      spec:
        chart: x
        sourceRef:
          kind: HelmRepository
          name: r
    valuesFrom:
    - kind: Secret
      name: x
      targetPath: a b
      valuesKey: ''
answer:
  code: 422
  status:
    reason: Invalid
    message: 'HelmRelease.releases.corpus.example "target-path" is invalid: [spec.valuesFrom[0].targetPath: Invalid value: "a b": spec.valuesFrom[0].targetPath
      in body should match ''^([a-zA-Z0-9_\-.\\\/]|\[[0-9]{1,5}\])+$'', spec.valuesFrom[0].valuesKey: Invalid value: "": spec.valuesFrom[0].valuesKey
      in body should match ''^[\-._a-zA-Z0-9]+$'']'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "a b": spec.valuesFrom[0].targetPath in body should match ''^([a-zA-Z0-9_\-.\\\/]|\[[0-9]{1,5}\])+$'''
      field: spec.valuesFrom[0].targetPath
    - reason: FieldValueInvalid
      message: 'Invalid value: "": spec.valuesFrom[0].valuesKey in body should match ''^[\-._a-zA-Z0-9]+$'''
      field: spec.valuesFrom[0].valuesKey
