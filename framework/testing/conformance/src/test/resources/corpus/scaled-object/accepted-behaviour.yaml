do: create
object:
  apiVersion: scaling.corpus.example/v1
  kind: ScaledObject
  metadata:
    name: behaviour
    namespace: corpus
  spec:
    scaleTargetRef:
      name: web
      kind: StatefulSet
    minReplicaCount: 1
    idleReplicaCount: 0
    triggers:
    - type: cron
      metadata:
        start: 0 8 * * *
    advanced:
      horizontalPodAutoscalerConfig:
        behavior:
          scaleUp:
            stabilizationWindowSeconds: null
            tolerance: '0.1'
            policies:
            - type: Pods
              value: 4
              periodSeconds: 60
answer:
  code: 201
  object:
    apiVersion: scaling.corpus.example/v1
    kind: ScaledObject
    metadata:
      generation: 1
      name: behaviour
      namespace: corpus
    spec:
      advanced:
        horizontalPodAutoscalerConfig:
          behavior:
            scaleUp:
              policies:
              - periodSeconds: 60
                type: Pods
                value: 4
              selectPolicy: Max
              stabilizationWindowSeconds: null
              tolerance: '0.1'
      cooldownPeriod: 300
      idleReplicaCount: 0
      maxReplicaCount: 100
      minReplicaCount: 1
      pollingInterval: 30
      scaleTargetRef:
        kind: StatefulSet
        name: web
      triggers:
      - metadata:
          start: 0 8 * * *
        metricType: AverageValue
        type: cron
