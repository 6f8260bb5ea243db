about: Nulls in what is preserved are kept.
do: create
object:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: minimal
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
answer:
  code: 201
  object:
    apiVersion: telemetry.corpus.example/v1beta1
    kind: Collector
    metadata:
      generation: 1
      name: minimal
      namespace: corpus
    spec:
      config:
        exporters:
          debug: null
        receivers:
          otlp:
            protocols:
              grpc: null
              http: {}
        service:
          pipelines:
            traces:
              exporters:
              - debug
              receivers:
              - otlp
      mode: deployment
      replicas: 1
