about: Null is a value of the field, but the scale has no number then.
do: create
object:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: replicas-null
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
    replicas: null
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Collector.telemetry.corpus.example "replicas-null" is invalid: .spec.replicas: Invalid value: 0: .spec.replicas accessor error:
      <nil> is of the type <nil>, expected int64'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: .spec.replicas accessor error: <nil> is of the type <nil>, expected int64'
      field: .spec.replicas
