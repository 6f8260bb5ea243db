apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: collectors.telemetry.corpus.example
spec:
  group: telemetry.corpus.example
  scope: Namespaced
  names:
    kind: Collector
    plural: collectors
    shortNames:
    - otelcol
  versions:
  - name: v1beta1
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
              mode:
                type: string
                enum:
                - deployment
                - daemonset
                - statefulset
                - sidecar
                default: deployment
              config:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  receivers:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  exporters:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  processors:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  service:
                    type: object
                    properties:
                      extensions:
                        type: array
                        items:
                          type: string
                        nullable: true
                      pipelines:
                        type: object
                        additionalProperties:
                          type: object
                          properties:
                            receivers:
                              type: array
                              items:
                                type: string
                              minItems: 1
                            processors:
                              type: array
                              items:
                                type: string
                            exporters:
                              type: array
                              items:
                                type: string
                              minItems: 1
                          required:
                          - exporters
                          - receivers
                        maxProperties: 20
                      telemetry:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                    required:
                    - pipelines
                required:
                - receivers
                - exporters
                - service
              replicas:
                type: integer
                format: int32
                minimum: 0
                nullable: true
                default: 1
              autoscaler:
                type: object
                properties:
                  minReplicas:
                    type: integer
                    format: int32
                    minimum: 1
                  maxReplicas:
                    type: integer
                    format: int32
                    minimum: 1
                  targetCPUUtilization:
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 100
                  behavior:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  metrics:
                    type: array
                    items:
                      type: object
                      properties:
                        type:
                          type: string
                          enum:
                          - Pods
                        pods:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                      required:
                      - type
                x-kubernetes-validations:
                - rule: '!has(self.minReplicas) || !has(self.maxReplicas) || self.minReplicas <= self.maxReplicas'
                  message: minReplicas exceeds maxReplicas
              args:
                type: object
                additionalProperties:
                  type: string
              ports:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                      maxLength: 15
                    port:
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 65535
                    protocol:
                      type: string
                      default: TCP
                    nodePort:
                      type: integer
                      format: int32
                    targetPort:
                      x-kubernetes-int-or-string: true
                      anyOf:
                      - type: integer
                      - type: string
                    appProtocol:
                      type: string
                    hostPort:
                      type: integer
                      format: int32
                  required:
                  - port
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - port
                - protocol
                maxItems: 50
                x-kubernetes-validations:
                - rule: self.filter(p, has(p.name)).size() == self.size() || self.size() <= 1
                  message: several ports want names
              env:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    value:
                      type: string
                    valueFrom:
                      type: object
                      properties:
                        fieldRef:
                          type: object
                          properties:
                            fieldPath:
                              type: string
                            apiVersion:
                              type: string
                          required:
                          - fieldPath
                          x-kubernetes-map-type: atomic
                        resourceFieldRef:
                          type: object
                          properties:
                            resource:
                              type: string
                            divisor:
                              x-kubernetes-int-or-string: true
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          required:
                          - resource
                          x-kubernetes-map-type: atomic
                        secretKeyRef:
                          type: object
                          properties:
                            name:
                              type: string
                            key:
                              type: string
                            optional:
                              type: boolean
                          required:
                          - key
                          x-kubernetes-map-type: atomic
              resources:
                type: object
                properties:
                  limits:
                    type: object
                    additionalProperties:
                      x-kubernetes-int-or-string: true
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  requests:
                    type: object
                    additionalProperties:
                      x-kubernetes-int-or-string: true
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  claims:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        request:
                          type: string
                      required:
                      - name
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
              nodeSelector:
                type: object
                additionalProperties:
                  type: string
                x-kubernetes-map-type: atomic
              tolerations:
                type: array
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-list-type: atomic
              volumeMounts:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    mountPath:
                      type: string
                    readOnly:
                      type: boolean
                      default: false
                  required:
                  - name
                  - mountPath
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - mountPath
              volumes:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    emptyDir:
                      type: object
                      properties:
                        sizeLimit:
                          x-kubernetes-int-or-string: true
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        medium:
                          type: string
                    configMap:
                      type: object
                      properties:
                        name:
                          type: string
                          default: ''
                        items:
                          type: array
                          items:
                            type: object
                            properties:
                              key:
                                type: string
                              path:
                                type: string
                              mode:
                                type: integer
                                format: int32
                            required:
                            - key
                            - path
                          x-kubernetes-list-type: atomic
                    projected:
                      type: object
                      properties:
                        sources:
                          type: array
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                  required:
                  - name
                  x-kubernetes-preserve-unknown-fields: true
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              upgradeStrategy:
                type: string
                enum:
                - automatic
                - none
              targetAllocator:
                type: object
                properties:
                  enabled:
                    type: boolean
                  replicas:
                    type: integer
                    format: int32
                  allocationStrategy:
                    type: string
                    enum:
                    - least-weighted
                    - consistent-hashing
                    - per-node
                    default: consistent-hashing
                x-kubernetes-validations:
                - rule: '!has(self.enabled) || !self.enabled || has(self.replicas)'
                  message: replicas of an enabled allocator
            required:
            - config
            x-kubernetes-validations:
            - rule: '!has(self.targetAllocator) || !has(self.targetAllocator.enabled) || !self.targetAllocator.enabled || self.mode in [''statefulset'',''daemonset'',''deployment'']'
              message: no allocator beside a sidecar
              fieldPath: .targetAllocator
            - rule: '!has(self.autoscaler) || self.mode in [''deployment'',''statefulset'']'
              message: autoscaling is for deployments and stateful sets
            - rule: self.config.service.pipelines.all(p, p.matches('^(traces|metrics|logs)(/.+)?$'))
              message: pipelines are traces, metrics or logs
              fieldPath: .config.service
          status:
            type: object
            properties:
              scale:
                type: object
                properties:
                  replicas:
                    type: integer
                    format: int32
                  selector:
                    type: string
                  statusReplicas:
                    type: string
              version:
                type: string
              image:
                type: string
    subresources:
      status: {}
      scale:
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.scale.replicas
        labelSelectorPath: .status.scale.selector
    additionalPrinterColumns:
    - name: Mode
      type: string
      jsonPath: .spec.mode
    - name: Version
      type: string
      jsonPath: .status.version
    - name: Ready
      type: string
      jsonPath: .status.scale.statusReplicas
    - name: Image
      type: string
      jsonPath: .status.image
