do: create
object:
  apiVersion: scaling.corpus.example/v1
  kind: ScaledObject
  metadata:
    name: fallback
    namespace: corpus
  spec:
    scaleTargetRef:
      name: web
    triggers:
    - type: cron
      metadata:
        start: 0 8 * * *
    fallback:
      failureThreshold: 3
      replicas: 6
answer:
  code: 201
  object:
    apiVersion: scaling.corpus.example/v1
    kind: ScaledObject
    metadata:
      generation: 1
      name: fallback
      namespace: corpus
    spec:
      cooldownPeriod: 300
      fallback:
        behavior: static
        failureThreshold: 3
        replicas: 6
      maxReplicaCount: 100
      pollingInterval: 30
      scaleTargetRef:
        kind: Deployment
        name: web
      triggers:
      - metadata:
          start: 0 8 * * *
        metricType: AverageValue
        type: cron
