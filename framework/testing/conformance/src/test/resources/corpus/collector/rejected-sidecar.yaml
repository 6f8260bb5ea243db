do: create
object:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: sidecar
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
    mode: sidecar
    autoscaler: {}
    targetAllocator:
      enabled: true
      replicas: 1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Collector.telemetry.corpus.example "sidecar" is invalid: [spec.targetAllocator: Invalid value: no allocator beside a sidecar, spec:
      Invalid value: autoscaling is for deployments and stateful sets]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: autoscaling is for deployments and stateful sets'
      field: spec
    - reason: FieldValueInvalid
      message: 'Invalid value: no allocator beside a sidecar'
      field: spec.targetAllocator
