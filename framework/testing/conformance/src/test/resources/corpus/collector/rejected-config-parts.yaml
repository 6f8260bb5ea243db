do: create
object:
  apiVersion: telemetry.corpus.example/v1beta1
  kind: Collector
  metadata:
    name: config-parts
    namespace: corpus
  spec:
    config:
      receivers: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Collector.telemetry.corpus.example "config-parts" is invalid: [spec.config.exporters: Required value, spec.config.service: Required
      value, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to
      complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueRequired
      message: Required value
      field: spec.config.exporters
    - reason: FieldValueRequired
      message: Required value
      field: spec.config.service
