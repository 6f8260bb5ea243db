do: create
object:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: pipeline-empty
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
            receivers: []
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Collector.telemetry.corpus.example "pipeline-empty" is invalid: [spec.config.service.pipelines.traces.receivers: Invalid value:
      0: spec.config.service.pipelines.traces.receivers in body should have at least 1 items, spec.config.service.pipelines.traces.exporters:
      Required value, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing
      errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.config.service.pipelines.traces.exporters
    - reason: FieldValueInvalid
      message: 'Invalid value: 0: spec.config.service.pipelines.traces.receivers in body should have at least 1 items'
      field: spec.config.service.pipelines.traces.receivers
