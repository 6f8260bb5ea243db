do: create
object:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: ports-without-names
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
    ports:
    - port: 1
    - port: 2
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Collector.telemetry.corpus.example "ports-without-names" is invalid: spec.ports: Invalid value: several ports want names'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: several ports want names'
      field: spec.ports
