apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: storageclusters.storage.corpus.example
spec:
  group: storage.corpus.example
  scope: Namespaced
  names:
    kind: StorageCluster
    plural: storageclusters
    shortNames:
    - stc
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
              cephVersion:
                type: object
                properties:
                  image:
                    type: string
                  allowUnsupported:
                    type: boolean
                  imagePullPolicy:
                    type: string
                    enum:
                    - IfNotPresent
                    - Always
                    - Never
                    - ''
              dataDirHostPath:
                type: string
                pattern: ^/(\S+)
                x-kubernetes-validations:
                - rule: self != '/' || oldSelf == '/'
                  message: not the root
                - rule: self == oldSelf
                  message: dataDirHostPath is immutable
                maxLength: 1024
              mon:
                type: object
                properties:
                  count:
                    type: integer
                    minimum: 0
                    maximum: 9
                    default: 3
                  allowMultiplePerNode:
                    type: boolean
                  zones:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        arbiter:
                          type: boolean
                        volumeClaimTemplate:
                          type: object
                          x-kubernetes-embedded-resource: true
                          x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
                  stretchCluster:
                    type: object
                    properties:
                      failureDomainLabel:
                        type: string
                      zones:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            arbiter:
                              type: boolean
                    nullable: true
                x-kubernetes-validations:
                - rule: self.count % 2 == 1 || self.count == 0
                  message: an odd number of monitors keeps a majority
                  reason: FieldValueInvalid
                  fieldPath: .count
                default:
                  count: 3
              mgr:
                type: object
                properties:
                  count:
                    type: integer
                    minimum: 0
                    maximum: 5
                  modules:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        enabled:
                          type: boolean
                        settings:
                          type: object
                          properties:
                            balancerMode:
                              type: string
                              enum:
                              - ''
                              - crush-compat
                              - upmap
                              - read
                              - upmap-read
                      required:
                      - name
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
                nullable: true
              storage:
                type: object
                properties:
                  useAllNodes:
                    type: boolean
                  useAllDevices:
                    type: boolean
                  deviceFilter:
                    type: string
                  devices:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        fullpath:
                          type: string
                        config:
                          type: object
                          additionalProperties:
                            type: string
                          nullable: true
                    nullable: true
                    x-kubernetes-preserve-unknown-fields: true
                  config:
                    type: object
                    additionalProperties:
                      type: string
                    nullable: true
                  nodes:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        config:
                          type: object
                          additionalProperties:
                            type: string
                          nullable: true
                        devices:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              config:
                                type: object
                                additionalProperties:
                                  type: string
                                nullable: true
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
                          nullable: true
                          x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
                    nullable: true
                  storageClassDeviceSets:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        count:
                          type: integer
                          minimum: 1
                        portable:
                          type: boolean
                        placement:
                          type: object
                          properties:
                            nodeAffinity:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            podAffinity:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            tolerations:
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            topologySpreadConstraints:
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                          x-kubernetes-preserve-unknown-fields: true
                        volumeClaimTemplates:
                          type: array
                          items:
                            type: object
                            x-kubernetes-embedded-resource: true
                            x-kubernetes-preserve-unknown-fields: true
                        encrypted:
                          type: boolean
                      required:
                      - name
                      - count
                      - volumeClaimTemplates
                    nullable: true
                  flappingRestartIntervalHours:
                    type: integer
                  onlyApplyOSDPlacement:
                    type: boolean
                  store:
                    type: object
                    properties:
                      type:
                        type: string
                        pattern: ^$|^bluestore$|^bluestore-rdr$
                      updateStore:
                        type: string
                        pattern: ^$|^yes-really-update-store$
                nullable: true
              placement:
                type: object
                additionalProperties:
                  type: object
                  properties:
                    nodeAffinity:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    podAffinity:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    tolerations:
                      type: array
                      items:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      type: array
                      items:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                nullable: true
                x-kubernetes-preserve-unknown-fields: true
              resources:
                type: object
                additionalProperties:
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
                nullable: true
                x-kubernetes-preserve-unknown-fields: true
              labels:
                type: object
                additionalProperties:
                  type: object
                  additionalProperties:
                    type: string
                nullable: true
                x-kubernetes-preserve-unknown-fields: true
              annotations:
                type: object
                additionalProperties:
                  type: object
                  additionalProperties:
                    type: string
                nullable: true
              priorityClassNames:
                type: object
                additionalProperties:
                  type: string
                nullable: true
              network:
                type: object
                properties:
                  provider:
                    type: string
                    enum:
                    - ''
                    - host
                    - multus
                    nullable: true
                  selectors:
                    type: object
                    additionalProperties:
                      type: string
                    nullable: true
                  ipFamily:
                    type: string
                    enum:
                    - IPv4
                    - IPv6
                    nullable: true
                  dualStack:
                    type: boolean
                  connections:
                    type: object
                    properties:
                      encryption:
                        type: object
                        properties:
                          enabled:
                            type: boolean
                        nullable: true
                      compression:
                        type: object
                        properties:
                          enabled:
                            type: boolean
                        nullable: true
                      requireMsgr2:
                        type: boolean
                    nullable: true
                  addressRanges:
                    type: object
                    properties:
                      public:
                        type: array
                        items:
                          type: string
                          pattern: ^((25[0-5]|2[0-4]\d|1?\d?\d)\.){3}(25[0-5]|2[0-4]\d|1?\d?\d)/\d+$
                      cluster:
                        type: array
                        items:
                          type: string
                    nullable: true
                nullable: true
                x-kubernetes-validations:
                - rule: '!has(self.provider) || self.provider != ''multus'' || (has(self.selectors) && size(self.selectors) > 0)'
                  message: at least one network selector must be given with multus
                  reason: FieldValueRequired
              logCollector:
                type: object
                properties:
                  enabled:
                    type: boolean
                  periodicity:
                    type: string
                    pattern: ^$|^(hourly|daily|weekly|monthly|1h|24h|1d)$
                  maxLogSize:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  weights:
                    type: object
                    additionalProperties:
                      type: array
                      items:
                        type: number
                        minimum: 0
                        maximum: 1
            x-kubernetes-validations:
            - rule: '!has(oldSelf.network) || has(self.network)'
              message: network stays
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
        required:
        - metadata
        - spec
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: DataDirHostPath
      type: string
      jsonPath: .spec.dataDirHostPath
      description: Where data lives on a node.
    - name: MonCount
      type: string
      jsonPath: .spec.mon.count
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Phase
      type: string
      jsonPath: .status.phase
    - name: Health
      type: string
      jsonPath: .status.ceph.health
