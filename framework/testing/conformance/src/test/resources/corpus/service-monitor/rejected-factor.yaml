do: create
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: factor
    namespace: corpus
  spec:
    selector: {}
    endpoints: []
    nativeHistogramMinBucketFactor: 1,5
    scrapeProtocols:
    - PrometheusProto
    - PrometheusProto
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ServiceMonitor.watching.corpus.example "factor" is invalid: [spec.nativeHistogramMinBucketFactor: Invalid value: "1,5": spec.nativeHistogramMinBucketFactor
      in body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'',
      spec.scrapeProtocols[1]: Duplicate value: "PrometheusProto"]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "1,5": spec.nativeHistogramMinBucketFactor in body should match ''^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'''
      field: spec.nativeHistogramMinBucketFactor
    - reason: FieldValueDuplicate
      message: 'Duplicate value: "PrometheusProto"'
      field: spec.scrapeProtocols[1]
