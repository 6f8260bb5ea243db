do: create
object:
  apiVersion: watching.corpus.example/v1
  kind: ServiceMonitor
  metadata:
    name: bucket-factor
    namespace: corpus
  spec:
    selector: {}
    endpoints: []
    nativeHistogramMinBucketFactor: 2
answer:
  code: 201
  object:
    apiVersion: watching.corpus.example/v1
    kind: ServiceMonitor
    metadata:
      generation: 1
      name: bucket-factor
      namespace: corpus
    spec:
      endpoints: []
      nativeHistogramMinBucketFactor: 2
      selector: {}
