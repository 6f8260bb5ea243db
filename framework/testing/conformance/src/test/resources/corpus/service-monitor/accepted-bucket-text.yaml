do: create
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: bucket-text
    namespace: corpus
  spec:
    selector: {}
    endpoints: []
    nativeHistogramMinBucketFactor: '1.5'
answer:
  code: 201
  object:
    apiVersion: watching.corpus.example/v1
    kind: ServiceMonitor
    metadata:
      generation: 1
      name: bucket-text
      namespace: corpus
    spec:
      endpoints: []
      nativeHistogramMinBucketFactor: '1.5'
      selector: {}
