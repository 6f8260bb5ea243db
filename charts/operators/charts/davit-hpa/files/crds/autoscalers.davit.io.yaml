apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: 'Prune=false,Delete=false,ServerSideApply=true'
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: autoscalers.davit.io
spec:
  group: davit.io
  names:
    kind: Autoscaler
    plural: autoscalers
    singular: autoscaler
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: '.status.conditions[?(@.type=="Ready")].status'
      name: Ready
      type: string
    - description: The maximum replica count.
      jsonPath: .spec.maxReplicas
      name: Max
      type: integer
    - description: The minimum replica count. With 0, an inactive workload is scaled to zero.
      jsonPath: .spec.minReplicas
      name: Min
      type: integer
    - description: The name of the workload.
      jsonPath: .spec.scaleTargetRef.name
      name: Target
      type: string
    - jsonPath: '.status.conditions[?(@.type=="Active")].status'
      name: Active
      type: string
    - description: The replica count of the workload after the last evaluation.
      jsonPath: .status.currentReplicas
      name: Replicas
      type: integer
    - description: The replica count that the last evaluation chose or recommended.
      jsonPath: .status.desiredReplicas
      name: Desired
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: Scales a workload on metrics, Prometheus queries, Kafka lag, Redis queues, HTTP endpoints and schedules, also to and from zero.
        properties:
          spec:
            description: The desired state.
            properties:
              behavior:
                description: The stabilization windows and scaling policies, as in a HorizontalPodAutoscaler.
                properties:
                  scaleDown:
                    properties:
                      policies:
                        items:
                          properties:
                            periodSeconds:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            type:
                              type: string
                            value:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                          type: object
                        type: array
                      selectPolicy:
                        type: string
                      stabilizationWindowSeconds:
                        format: int32
                        maximum: 2147483647
                        minimum: -2147483648
                        type: integer
                      tolerance:
                        anyOf:
                        - type: integer
                        - type: string
                        pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                        x-kubernetes-int-or-string: true
                    type: object
                  scaleUp:
                    properties:
                      policies:
                        items:
                          properties:
                            periodSeconds:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            type:
                              type: string
                            value:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                          type: object
                        type: array
                      selectPolicy:
                        type: string
                      stabilizationWindowSeconds:
                        format: int32
                        maximum: 2147483647
                        minimum: -2147483648
                        type: integer
                      tolerance:
                        anyOf:
                        - type: integer
                        - type: string
                        pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                        x-kubernetes-int-or-string: true
                    type: object
                type: object
              cooldownPeriod:
                default: '5m'
                description: How long the workload must be inactive before it is scaled to zero.
                format: duration
                pattern: '^(0|[-+]?(([0-9]{1,12}(\.[0-9]{0,9})?|\.[0-9]{1,9})(ns|us|µs|μs|ms|s|m|h)){1,8}|([0-9]{1,12} ?(ns|us|µs|ms|s|m|h|hr|d|w|wk|(nano|micro|milli)(second)?s?|(sec|second|min|minute|hour|day|week)s?) ?){1,8}|[-+]?[Pp]([-+]?[0-9]{1,12}[Dd])?([Tt]([-+]?[0-9]{1,12}[Hh])?([-+]?[0-9]{1,12}[Mm])?([-+]?[0-9]{1,12}([.,][0-9]{1,9})?[Ss])?)?)$'
                type: string
              fallback:
                description: The replica count to provide while a metric or trigger fails.
                properties:
                  after:
                    default: '45s'
                    description: How long metrics must fail before the fallback applies.
                    format: duration
                    pattern: '^(0|[-+]?(([0-9]{1,12}(\.[0-9]{0,9})?|\.[0-9]{1,9})(ns|us|µs|μs|ms|s|m|h)){1,8}|([0-9]{1,12} ?(ns|us|µs|ms|s|m|h|hr|d|w|wk|(nano|micro|milli)(second)?s?|(sec|second|min|minute|hour|day|week)s?) ?){1,8}|[-+]?[Pp]([-+]?[0-9]{1,12}[Dd])?([Tt]([-+]?[0-9]{1,12}[Hh])?([-+]?[0-9]{1,12}[Mm])?([-+]?[0-9]{1,12}([.,][0-9]{1,9})?[Ss])?)?)$'
                    type: string
                  replicas:
                    description: The replica count to scale up to. A fallback never scales down.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                required:
                - replicas
                type: object
              maxReplicas:
                description: The maximum replica count.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              metrics:
                description: Metrics from the Kubernetes metrics APIs, as in a HorizontalPodAutoscaler.
                items:
                  properties:
                    activationThreshold:
                      anyOf:
                      - type: integer
                      - type: string
                      description: The value above which an Object or External metric activates the workload. Defaults to 0.
                      pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                      x-kubernetes-int-or-string: true
                    containerResource:
                      description: The CPU or memory usage of one container of each pod.
                      properties:
                        container:
                          type: string
                        name:
                          type: string
                        target:
                          properties:
                            averageUtilization:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            averageValue:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                            type:
                              type: string
                            value:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          type: object
                      type: object
                    external:
                      description: A metric from external.metrics.k8s.io.
                      properties:
                        metric:
                          properties:
                            name:
                              type: string
                            selector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                          type: object
                        target:
                          properties:
                            averageUtilization:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            averageValue:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                            type:
                              type: string
                            value:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          type: object
                      type: object
                    object:
                      description: A custom metric of one object.
                      properties:
                        describedObject:
                          properties:
                            apiVersion:
                              type: string
                            kind:
                              type: string
                            name:
                              type: string
                          type: object
                        metric:
                          properties:
                            name:
                              type: string
                            selector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                          type: object
                        target:
                          properties:
                            averageUtilization:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            averageValue:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                            type:
                              type: string
                            value:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          type: object
                      type: object
                    pods:
                      description: A custom metric of each pod.
                      properties:
                        metric:
                          properties:
                            name:
                              type: string
                            selector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                          type: object
                        target:
                          properties:
                            averageUtilization:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            averageValue:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                            type:
                              type: string
                            value:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          type: object
                      type: object
                    resource:
                      description: The CPU or memory usage of the pods.
                      properties:
                        name:
                          type: string
                        target:
                          properties:
                            averageUtilization:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            averageValue:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                            type:
                              type: string
                            value:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          type: object
                      type: object
                    type:
                      description: The type of the metric, which names the field that is set.
                      enum:
                      - ContainerResource
                      - External
                      - Object
                      - Pods
                      - Resource
                      type: string
                  required:
                  - type
                  type: object
                  x-kubernetes-validations:
                  - message: specify exactly one of resource, containerResource, pods, object and external
                    rule: '[has(self.resource), has(self.containerResource), has(self.pods), has(self.object), has(self.external)].filter(x, x).size() == 1'
                maxItems: 16
                type: array
              minReplicas:
                default: 1
                description: The minimum replica count. With 0, an inactive workload is scaled to zero.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              paused:
                default: false
                description: If true, no metrics are read, and the replica count stays or is set to pausedReplicas.
                type: boolean
              pausedReplicas:
                description: The replica count while the Autoscaler is paused.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              pollingInterval:
                description: The time between evaluations, from 1s to 1h. Defaults to 15s.
                format: duration
                pattern: '^(0|[-+]?(([0-9]{1,12}(\.[0-9]{0,9})?|\.[0-9]{1,9})(ns|us|µs|μs|ms|s|m|h)){1,8}|([0-9]{1,12} ?(ns|us|µs|ms|s|m|h|hr|d|w|wk|(nano|micro|milli)(second)?s?|(sec|second|min|minute|hour|day|week)s?) ?){1,8}|[-+]?[Pp]([-+]?[0-9]{1,12}[Dd])?([Tt]([-+]?[0-9]{1,12}[Hh])?([-+]?[0-9]{1,12}[Mm])?([-+]?[0-9]{1,12}([.,][0-9]{1,9})?[Ss])?)?)$'
                type: string
              recommendOnly:
                default: false
                description: If true, the desired replica count is only reported. Another autoscaler may then manage the workload.
                type: boolean
              replicasOnDeletion:
                description: The replica count to restore when the Autoscaler is deleted, if the workload has fewer.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              safeMode:
                default: false
                description: If true, pods that are starting and rollouts do not cause scaling.
                type: boolean
              scaleTargetRef:
                description: The workload in this namespace to scale.
                properties:
                  apiVersion:
                    default: apps/v1
                    description: The API version of the workload.
                    maxLength: 317
                    pattern: '^([a-z0-9][-a-z0-9.]*/)?[a-z][a-z0-9]*$'
                    type: string
                  kind:
                    default: Deployment
                    description: The kind of the workload, which must have a scale subresource.
                    maxLength: 63
                    pattern: '^[A-Z][A-Za-z0-9]*$'
                    type: string
                  name:
                    description: The name of the workload.
                    maxLength: 253
                    pattern: '^[a-z0-9][-a-z0-9.]*$'
                    type: string
                  resource:
                    description: The plural resource name of the kind. Defaults to the kind in lower case, followed by s.
                    maxLength: 63
                    pattern: '^[a-z][-a-z0-9]*$'
                    type: string
                required:
                - name
                type: object
              schedules:
                description: Recurring time windows that raise the minimum replica count.
                items:
                  properties:
                    end:
                      description: 'When the window closes, in cron format, such as "0 18 * * 1-5".'
                      maxLength: 128
                      pattern: '\S'
                      type: string
                    replicas:
                      description: The minimum replica count while the window is open.
                      format: int32
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    start:
                      description: 'When the window opens, in cron format, such as "0 8 * * 1-5".'
                      maxLength: 128
                      pattern: '\S'
                      type: string
                    timeZone:
                      description: The time zone of the window, such as Europe/Berlin. Defaults to UTC.
                      type: string
                  required:
                  - end
                  - replicas
                  - start
                  type: object
                maxItems: 32
                type: array
              triggers:
                description: Metrics that the operator reads from Prometheus, Kafka, Redis, an HTTP endpoint or a custom source.
                items:
                  properties:
                    activationThreshold:
                      anyOf:
                      - type: integer
                      - type: string
                      description: The value above which the trigger activates the workload. Defaults to 0.
                      pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                      x-kubernetes-int-or-string: true
                    custom:
                      description: Reads the value with a TriggerSource bean of the operator.
                      properties:
                        parameters:
                          additionalProperties:
                            type: string
                          description: The parameters of the TriggerSource.
                          type: object
                        type:
                          description: The type of the TriggerSource.
                          pattern: '\S'
                          type: string
                      required:
                      - type
                      type: object
                    headers:
                      additionalProperties:
                        type: string
                      description: Request headers, such as X-Scope-OrgID.
                      maxProperties: 16
                      type: object
                    http:
                      description: Reads the value from the JSON response to a GET request.
                      properties:
                        jsonPointer:
                          description: 'The JSON Pointer (RFC 6901) to a number in the response, such as /queues/0/messages.'
                          maxLength: 1024
                          pattern: '^(/.*)?$'
                          type: string
                      required:
                      - jsonPointer
                      type: object
                    kafka:
                      description: Reads the lag of a Kafka consumer group.
                      properties:
                        allowIdleConsumers:
                          description: If true, the trigger may recommend more replicas than there are partitions.
                          type: boolean
                        bootstrapServers:
                          description: 'The brokers to contact first, as host:port. The operator''s allowlist must permit every broker.'
                          items:
                            type: string
                          maxItems: 16
                          minItems: 1
                          type: array
                        consumerGroup:
                          description: The ID of the consumer group.
                          maxLength: 255
                          pattern: '\S'
                          type: string
                        offsetResetPolicy:
                          description: 'The consumers'' auto.offset.reset: earliest (the default) or latest. Without a committed offset, the lag of a partition is its length with earliest. With latest, it is 1 and activates the workload.'
                          pattern: '^(?:earliest|latest)$'
                          type: string
                        sasl:
                          description: 'The SASL mechanism for the Secret''s username and password: PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512.'
                          pattern: '^(?:PLAIN|SCRAM-SHA-256|SCRAM-SHA-512)$'
                          type: string
                        tls:
                          description: Whether the brokers use TLS. Defaults to true.
                          type: boolean
                        topics:
                          description: The topics. Defaults to those for which the group has committed offsets.
                          items:
                            type: string
                          maxItems: 64
                          type: array
                      required:
                      - bootstrapServers
                      - consumerGroup
                      type: object
                    name:
                      description: The name of the trigger, unique within the Autoscaler.
                      maxLength: 63
                      pattern: '^[A-Za-z0-9][-A-Za-z0-9_.]*$'
                      type: string
                    prometheus:
                      description: Reads the value with a PromQL query.
                      properties:
                        nonFiniteAsZero:
                          description: If true, NaN and infinite values count as zero instead of as missing data.
                          type: boolean
                        query:
                          description: An instant query. The values of its series are added up.
                          maxLength: 8192
                          pattern: '\S'
                          type: string
                      required:
                      - query
                      type: object
                    redis:
                      description: 'Reads the backlog of a Redis list or stream. The url has the form rediss://HOST:PORT/DATABASE, or redis:// without TLS.'
                      properties:
                        consumerGroup:
                          description: A consumer group of the stream. If set, only the entries that it has not acknowledged count.
                          maxLength: 255
                          minLength: 1
                          type: string
                        key:
                          description: The key of a list, stream, set, sorted set or hash. A key that does not exist is empty.
                          maxLength: 1024
                          pattern: '\S'
                          type: string
                      required:
                      - key
                      type: object
                    secretKeys:
                      additionalProperties:
                        type: string
                      description: 'The keys of the Secret by their use, such as {token: api-key}. If set, its other keys are ignored.'
                      maxProperties: 16
                      type: object
                    secretRef:
                      description: 'A Secret in this namespace with the label hpa.davit.io/credentials=true. Its keys are token, username and password, connection-url, ca.crt, tls.crt and tls.key, and header.NAME.'
                      properties:
                        name:
                          type: string
                      type: object
                    target:
                      description: The value to maintain.
                      properties:
                        averageValue:
                          anyOf:
                          - type: integer
                          - type: string
                          description: The target per replica, for a value that the replicas share, such as a queue length.
                          pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                          x-kubernetes-int-or-string: true
                        value:
                          anyOf:
                          - type: integer
                          - type: string
                          description: The target for the value itself, such as a latency.
                          pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                          x-kubernetes-int-or-string: true
                      type: object
                      x-kubernetes-validations:
                      - message: specify exactly one of averageValue and value
                        rule: 'has(self.averageValue) != has(self.value)'
                    url:
                      description: 'The URL of the server, which the operator''s allowlist must permit. For a PromQL query, it defaults to the operator''s Prometheus.'
                      maxLength: 2048
                      type: string
                  required:
                  - name
                  - target
                  type: object
                  x-kubernetes-validations:
                  - message: specify exactly one of prometheus, http, kafka, redis and custom
                    rule: '[has(self.prometheus), has(self.http), has(self.kafka), has(self.redis), has(self.custom)].filter(x, x).size() == 1'
                  - message: url is required with http, redis, headers or secretRef
                    rule: 'has(self.url) || has(self.kafka) || has(self.custom) || has(self.prometheus) && !has(self.headers) && !has(self.secretRef)'
                  - message: kafka requires target.averageValue, and takes neither url nor headers
                    rule: '!has(self.kafka) || !has(self.url) && !has(self.headers) && has(self.target.averageValue)'
                  - message: redis does not support headers
                    rule: '!has(self.redis) || !has(self.headers)'
                  - message: secretKeys requires secretRef
                    rule: '!has(self.secretKeys) || has(self.secretRef)'
                maxItems: 8
                type: array
            required:
            - maxReplicas
            - scaleTargetRef
            type: object
            x-kubernetes-validations:
            - message: minReplicas must not exceed maxReplicas
              rule: 'self.minReplicas <= self.maxReplicas'
            - message: specify metrics, triggers or schedules
              rule: 'has(self.metrics) || has(self.triggers) || has(self.schedules)'
          status:
            default:
              observedGeneration: -1
            description: The observed state, written by the operator.
            properties:
              conditions:
                description: 'The latest observations of the resource''s state, one for each type.'
                items:
                  properties:
                    lastTransitionTime:
                      description: The time at which the status of the condition last changed.
                      format: date-time
                      type: string
                    message:
                      description: A human-readable explanation.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: The metadata.generation that this condition reflects.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: The cause of the last transition, in CamelCase.
                      maxLength: 1024
                      minLength: 1
                      pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$'
                      type: string
                    status:
                      description: Whether the condition holds.
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      type: string
                    type:
                      description: The name of the condition, such as Ready.
                      maxLength: 316
                      pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$'
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              currentMetrics:
                description: The values of spec.metrics, refreshed every five minutes and with any other change.
                items:
                  properties:
                    containerResource:
                      properties:
                        container:
                          type: string
                        current:
                          properties:
                            averageUtilization:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            averageValue:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                            value:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          type: object
                        name:
                          type: string
                      type: object
                    external:
                      properties:
                        current:
                          properties:
                            averageUtilization:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            averageValue:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                            value:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          type: object
                        metric:
                          properties:
                            name:
                              type: string
                            selector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                          type: object
                      type: object
                    object:
                      properties:
                        current:
                          properties:
                            averageUtilization:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            averageValue:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                            value:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          type: object
                        describedObject:
                          properties:
                            apiVersion:
                              type: string
                            kind:
                              type: string
                            name:
                              type: string
                          type: object
                        metric:
                          properties:
                            name:
                              type: string
                            selector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                          type: object
                      type: object
                    pods:
                      properties:
                        current:
                          properties:
                            averageUtilization:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            averageValue:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                            value:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          type: object
                        metric:
                          properties:
                            name:
                              type: string
                            selector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                          type: object
                      type: object
                    resource:
                      properties:
                        current:
                          properties:
                            averageUtilization:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            averageValue:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                            value:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                              x-kubernetes-int-or-string: true
                          type: object
                        name:
                          type: string
                      type: object
                    type:
                      type: string
                  type: object
                type: array
              currentReplicas:
                description: The replica count of the workload after the last evaluation.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              desiredReplicas:
                description: The replica count that the last evaluation chose or recommended.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              failingSince:
                description: The time since which metrics or triggers have been failing.
                format: date-time
                type: string
              history:
                description: Recent recommendations, scaling actions and load, in an internal format.
                type: string
              inactiveSince:
                description: The start of the cooldown period, if the workload is inactive.
                format: date-time
                type: string
              lastScaleTime:
                description: The last time the Autoscaler changed the replica count.
                format: date-time
                type: string
              observedGeneration:
                description: The metadata.generation that this status reflects.
                format: int64
                type: integer
              triggers:
                description: The values of spec.triggers, refreshed every five minutes and with any other change.
                items:
                  properties:
                    activeReason:
                      description: The reason why the trigger activates the workload regardless of its value.
                      type: string
                    maxReplicas:
                      description: 'The most replicas that can share the load: the partition count of a Kafka trigger.'
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    message:
                      description: The reason why the value is unavailable or incomplete.
                      type: string
                    name:
                      description: The name of the trigger.
                      type: string
                    value:
                      description: The value as a decimal number, unless it is unavailable.
                      type: string
                    warning:
                      description: What may be a mistake in the trigger, although its value is used.
                      type: string
                  type: object
                type: array
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
