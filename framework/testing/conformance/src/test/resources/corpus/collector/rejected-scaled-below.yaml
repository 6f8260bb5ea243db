before:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: scaled-below
    namespace: corpus
  spec:
    config:
      receivers:
        otlp:
          protocols:
            grpc: null
            http: {}
      exporters:
        debug: null
      service:
        pipelines:
          traces:
            receivers:
            - otlp
            exporters:
            - debug
do: merge
subresource: scale
object:
  apiVersion: autoscaling/v1
  kind: Scale
  metadata:
    name: scaled-below
    namespace: corpus
  spec:
    replicas: -1
version: v1beta1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Collector.telemetry.corpus.example "scaled-below" is invalid: [spec.replicas: Invalid value: -1: spec.replicas in body should be
      greater than or equal to 0, .spec.replicas: Invalid value: -1: should be a non-negative integer]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: -1: should be a non-negative integer'
      field: .spec.replicas
    - reason: FieldValueInvalid
      message: 'Invalid value: -1: spec.replicas in body should be greater than or equal to 0'
      field: spec.replicas
