do: create
object:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: pipelines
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
          profiles:
            receivers:
            - a
            exporters:
            - b
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Collector.telemetry.corpus.example "pipelines" is invalid: spec.config.service: Invalid value: pipelines are traces, metrics or
      logs'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: pipelines are traces, metrics or logs'
      field: spec.config.service
