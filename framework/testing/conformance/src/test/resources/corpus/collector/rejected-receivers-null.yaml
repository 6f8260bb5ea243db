do: create
object:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: receivers-null
    namespace: corpus
  spec:
    config:
      receivers: null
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
  code: 422
  status:
    reason: Invalid
    message: 'Collector.telemetry.corpus.example "receivers-null" is invalid: [spec.config.receivers: Required value, <nil>: Invalid value: null:
      some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.config.receivers
