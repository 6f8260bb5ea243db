do: create
object:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: allocator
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
    targetAllocator:
      enabled: true
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Collector.telemetry.corpus.example "allocator" is invalid: spec.targetAllocator: Invalid value: replicas of an enabled allocator'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: replicas of an enabled allocator'
      field: spec.targetAllocator
