apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: scaledobjects.scaling.corpus.example
spec:
  group: scaling.corpus.example
  scope: Namespaced
  names:
    kind: ScaledObject
    plural: scaledobjects
    shortNames:
    - so
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            type: object
            properties:
              scaleTargetRef:
                type: object
                properties:
                  apiVersion:
                    type: string
                  kind:
                    type: string
                    default: Deployment
                  name:
                    type: string
                    minLength: 1
                  envSourceContainerName:
                    type: string
                required:
                - name
              pollingInterval:
                type: integer
                format: int32
                minimum: 1
                default: 30
              cooldownPeriod:
                type: integer
                format: int32
                minimum: 0
                default: 300
              initialCooldownPeriod:
                type: integer
                format: int32
              idleReplicaCount:
                type: integer
                format: int32
                minimum: 0
              minReplicaCount:
                type: integer
                format: int32
                minimum: 0
              maxReplicaCount:
                type: integer
                format: int32
                minimum: 1
                default: 100
              fallback:
                type: object
                properties:
                  failureThreshold:
                    type: integer
                    format: int32
                    minimum: 1
                  replicas:
                    type: integer
                    format: int32
                    minimum: 0
                  behavior:
                    type: string
                    enum:
                    - static
                    - currentReplicas
                    - currentReplicasIfHigher
                    default: static
                required:
                - failureThreshold
                - replicas
              advanced:
                type: object
                properties:
                  restoreToOriginalReplicaCount:
                    type: boolean
                  scalingModifiers:
                    type: object
                    properties:
                      formula:
                        type: string
                      target:
                        type: string
                      activationTarget:
                        type: string
                      metricType:
                        type: string
                        enum:
                        - AverageValue
                        - Value
                  horizontalPodAutoscalerConfig:
                    type: object
                    properties:
                      name:
                        type: string
                      behavior:
                        type: object
                        properties:
                          scaleUp:
                            type: object
                            properties:
                              stabilizationWindowSeconds:
                                type: integer
                                format: int32
                                minimum: 0
                                maximum: 3600
                                nullable: true
                              selectPolicy:
                                type: string
                                enum:
                                - Max
                                - Min
                                - Disabled
                                default: Max
                              tolerance:
                                x-kubernetes-int-or-string: true
                                anyOf:
                                - type: integer
                                - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              policies:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    type:
                                      type: string
                                      enum:
                                      - Pods
                                      - Percent
                                    value:
                                      type: integer
                                      format: int32
                                      minimum: 1
                                    periodSeconds:
                                      type: integer
                                      format: int32
                                      minimum: 1
                                      maximum: 1800
                                  required:
                                  - type
                                  - value
                                  - periodSeconds
                                x-kubernetes-list-type: atomic
                          scaleDown:
                            type: object
                            properties:
                              stabilizationWindowSeconds:
                                type: integer
                                format: int32
                                minimum: 0
                                maximum: 3600
                                nullable: true
                              selectPolicy:
                                type: string
                              policies:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    type:
                                      type: string
                                    value:
                                      type: integer
                                      format: int32
                                    periodSeconds:
                                      type: integer
                                      format: int32
                                  required:
                                  - periodSeconds
                                  - type
                                  - value
                                x-kubernetes-list-type: atomic
              triggers:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                      minLength: 1
                      maxLength: 64
                    name:
                      type: string
                      maxLength: 64
                    metadata:
                      type: object
                      additionalProperties:
                        type: string
                        maxLength: 1024
                      maxProperties: 64
                    metricType:
                      type: string
                      enum:
                      - AverageValue
                      - Value
                      - Utilization
                      default: AverageValue
                    authenticationRef:
                      type: object
                      properties:
                        name:
                          type: string
                        kind:
                          type: string
                          enum:
                          - TriggerAuthentication
                          - ClusterTriggerAuthentication
                      required:
                      - name
                    useCachedMetrics:
                      type: boolean
                  required:
                  - type
                  - metadata
                  x-kubernetes-validations:
                  - rule: '!(self.type in [''cpu'', ''memory'']) || self.metricType != ''AverageValue'' || ''value'' in self.metadata'
                    message: cpu and memory want a value
                    fieldPath: .metadata
                minItems: 1
                maxItems: 20
            required:
            - scaleTargetRef
            - triggers
            x-kubernetes-validations:
            - rule: '!has(self.minReplicaCount) || self.minReplicaCount <= self.maxReplicaCount'
              message: minReplicaCount exceeds maxReplicaCount
              fieldPath: .minReplicaCount
            - rule: '!has(self.idleReplicaCount) || (has(self.minReplicaCount) && self.idleReplicaCount < self.minReplicaCount)'
              message: idleReplicaCount must be less than minReplicaCount
            - rule: self.triggers.all(t, !has(t.name) || self.triggers.exists_one(u, has(u.name) && u.name == t.name))
              message: names of triggers are unique
            - rule: '!has(self.advanced) || !has(self.advanced.scalingModifiers) || !has(self.advanced.scalingModifiers.formula) || self.triggers.all(t,
                has(t.name))'
              message: a formula wants every trigger named
          status:
            type: object
            properties:
              hpaName:
                type: string
              scaleTargetGVKR:
                type: object
                properties:
                  group:
                    type: string
                  version:
                    type: string
                  kind:
                    type: string
                  resource:
                    type: string
                required:
                - group
                - kind
                - resource
                - version
              health:
                type: object
                additionalProperties:
                  type: object
                  properties:
                    numberOfFailures:
                      type: integer
                      format: int32
                    status:
                      type: string
              lastActiveTime:
                type: string
                format: date-time
              originalReplicaCount:
                type: integer
                format: int32
        required:
        - spec
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: ScaleTargetName
      type: string
      jsonPath: .spec.scaleTargetRef.name
    - name: Min
      type: integer
      jsonPath: .spec.minReplicaCount
    - name: Max
      type: integer
      jsonPath: .spec.maxReplicaCount
    - name: Triggers
      type: string
      jsonPath: .spec.triggers[*].type
