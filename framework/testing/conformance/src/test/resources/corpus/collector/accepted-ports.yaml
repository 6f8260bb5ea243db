do: create
object:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: ports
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
      extensions:
        x: 1
      connectors: null
    ports:
    - port: 80
      name: a
    - port: 80
      protocol: UDP
      name: b
    volumes:
    - name: v
      emptyDir:
        sizeLimit: 1
        x: 2
      hostPath:
        path: /x
    - name: w
      configMap: {}
answer:
  code: 201
  warnings:
  - unknown field "spec.volumes[0].emptyDir.x"
  object:
    apiVersion: telemetry.corpus.example/v1beta1
    kind: Collector
    metadata:
      generation: 1
      name: ports
      namespace: corpus
    spec:
      config:
        connectors: null
        exporters:
          debug: null
        extensions:
          x: 1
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
      ports:
      - name: a
        port: 80
        protocol: TCP
      - name: b
        port: 80
        protocol: UDP
      replicas: 1
      volumes:
      - emptyDir:
          sizeLimit: 1
        hostPath:
          path: /x
        name: v
      - configMap:
          name: ''
        name: w
