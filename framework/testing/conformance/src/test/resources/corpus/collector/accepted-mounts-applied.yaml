before:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: mounts-applied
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
    volumeMounts:
    - name: a
      mountPath: /a
do: apply
object:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: mounts-applied
    namespace: corpus
  spec:
    volumeMounts:
    - name: b
      mountPath: /b
answer:
  code: 200
  object:
    apiVersion: telemetry.corpus.example/v1beta1
    kind: Collector
    metadata:
      generation: 2
      name: mounts-applied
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
      volumeMounts:
      - mountPath: /a
        name: a
        readOnly: false
      - mountPath: /b
        name: b
        readOnly: false
