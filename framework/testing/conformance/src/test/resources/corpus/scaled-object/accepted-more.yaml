before:
  apiVersion: scaling.corpus.example/v1
  kind: ScaledObject
  metadata:
    name: more
    namespace: corpus
  spec:
    scaleTargetRef:
      name: web
    triggers:
    - type: cron
      metadata:
        start: 0 8 * * *
do: merge
object:
  apiVersion: scaling.corpus.example/v1
  kind: ScaledObject
  metadata:
    name: more
    namespace: corpus
  spec:
    triggers:
    - type: cpu
      name: a
      metadata:
        value: '50'
    - type: memory
      name: b
      metricType: Utilization
      metadata: {}
answer:
  code: 200
  object:
    apiVersion: scaling.corpus.example/v1
    kind: ScaledObject
    metadata:
      generation: 2
      name: more
      namespace: corpus
    spec:
      cooldownPeriod: 300
      maxReplicaCount: 100
      pollingInterval: 30
      scaleTargetRef:
        kind: Deployment
        name: web
      triggers:
      - metadata:
          value: '50'
        metricType: AverageValue
        name: a
        type: cpu
      - metadata: {}
        metricType: Utilization
        name: b
        type: memory
