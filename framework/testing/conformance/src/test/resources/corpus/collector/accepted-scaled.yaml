before:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: scaled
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
    name: scaled
    namespace: corpus
  spec:
    replicas: 4
version: v1beta1
answer:
  code: 200
  object:
    kind: Scale
    apiVersion: autoscaling/v1
    metadata:
      name: scaled
      namespace: corpus
    spec:
      replicas: 4
    status:
      replicas: 0
