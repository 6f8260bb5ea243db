apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: databaseclusters.db.corpus.example
spec:
  group: db.corpus.example
  scope: Namespaced
  names:
    kind: DatabaseCluster
    plural: databaseclusters
    shortNames:
    - dbc
    categories:
    - all
    - db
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
              instances:
                type: integer
                format: int32
                minimum: 1
                maximum: 50
                default: 1
              imageName:
                type: string
                pattern: ^[^\s]+$
              storage:
                type: object
                properties:
                  size:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  storageClass:
                    type: string
                  resizeInUseVolumes:
                    type: boolean
                    default: true
                required:
                - size
                x-kubernetes-validations:
                - rule: quantity(string(self.size)).compareTo(quantity('1Gi')) >= 0
                  message: the storage has at least 1Gi
                  fieldPath: .size
                - rule: quantity(string(self.size)).compareTo(quantity(string(oldSelf.size))) >= 0
                  message: storage does not shrink
                  fieldPath: .size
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
              postgresql:
                type: object
                properties:
                  parameters:
                    type: object
                    additionalProperties:
                      type: string
                      maxLength: 256
                    maxProperties: 50
                    x-kubernetes-validations:
                    - rule: '!(''fsync'' in self) || self[''fsync''] != ''off'''
                      message: fsync stays on
                  pg_hba:
                    type: array
                    items:
                      type: string
                  shared_preload_libraries:
                    type: array
                    items:
                      type: string
                      maxLength: 63
                    x-kubernetes-list-type: set
                    maxItems: 20
                  synchronous:
                    type: object
                    properties:
                      method:
                        type: string
                        enum:
                        - any
                        - first
                      number:
                        type: integer
                        minimum: 1
                        maximum: 7
                    required:
                    - method
                    - number
              bootstrap:
                type: object
                properties:
                  initdb:
                    type: object
                    properties:
                      database:
                        type: string
                        maxLength: 63
                      owner:
                        type: string
                        maxLength: 63
                      secret:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                        required:
                        - name
                      dataChecksums:
                        type: boolean
                      postInitSQL:
                        type: array
                        items:
                          type: string
                      walSegmentSize:
                        type: integer
                        minimum: 1
                        maximum: 1024
                    x-kubernetes-validations:
                    - rule: '!has(self.walSegmentSize) || self.walSegmentSize in [1,2,4,8,16,32,64,128,256,512,1024]'
                      message: walSegmentSize is a power of two
                  recovery:
                    type: object
                    properties:
                      source:
                        type: string
                      recoveryTarget:
                        type: object
                        properties:
                          targetTime:
                            type: string
                            format: date-time
                          targetXID:
                            type: string
                          targetLSN:
                            type: string
                          exclusive:
                            type: boolean
                    x-kubernetes-validations:
                    - rule: '!has(self.recoveryTarget) || [has(self.recoveryTarget.targetTime), has(self.recoveryTarget.targetXID), has(self.recoveryTarget.targetLSN)].filter(x,
                        x).size() <= 1'
                      message: one target at most
                  pg_basebackup:
                    type: object
                    properties:
                      source:
                        type: string
                        minLength: 1
                    required:
                    - source
                maxProperties: 1
              affinity:
                type: object
                x-kubernetes-preserve-unknown-fields: true
              tolerations:
                type: array
                items:
                  type: object
                  properties:
                    key:
                      type: string
                    operator:
                      type: string
                      enum:
                      - Exists
                      - Equal
                    value:
                      type: string
                    effect:
                      type: string
                    tolerationSeconds:
                      type: integer
                      format: int64
              managed:
                type: object
                properties:
                  roles:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                          maxLength: 63
                        ensure:
                          type: string
                          enum:
                          - present
                          - absent
                          default: present
                        login:
                          type: boolean
                        superuser:
                          type: boolean
                        connectionLimit:
                          type: integer
                          format: int64
                          default: -1
                        inRoles:
                          type: array
                          items:
                            type: string
                        validUntil:
                          type: string
                          format: date-time
                      required:
                      - name
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - name
              monitoring:
                type: object
                properties:
                  enablePodMonitor:
                    type: boolean
                    default: false
                  customQueries:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        key:
                          type: string
                      required:
                      - name
                      - key
                default: {}
              failoverDelay:
                type: integer
                format: int32
                default: 0
              switchoverDelay:
                type: integer
                format: int32
                default: 3600
              primaryUpdateStrategy:
                type: string
                enum:
                - unsupervised
                - supervised
                default: unsupervised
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
                  required:
                  - name
            required:
            - instances
            - storage
            x-kubernetes-validations:
            - rule: '!has(self.postgresql) || !has(self.postgresql.synchronous) || self.postgresql.synchronous.number < self.instances'
              message: number of synchronous standbys must be less than instances
              fieldPath: .postgresql.synchronous.number
            - rule: has(oldSelf.bootstrap) == has(self.bootstrap)
              message: bootstrap is said at creation or never
              optionalOldSelf: false
          status:
            type: object
            properties:
              instances:
                type: integer
              readyInstances:
                type: integer
              phase:
                type: string
              selector:
                type: string
              currentPrimary:
                type: string
              instancesStatus:
                type: object
                additionalProperties:
                  type: array
                  items:
                    type: string
              topology:
                type: object
                properties:
                  instances:
                    type: object
                    additionalProperties:
                      type: object
                      additionalProperties:
                        type: string
              conditions:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                      maxLength: 316
                      pattern: ^[A-Za-z][A-Za-z0-9_./-]*$
                    status:
                      type: string
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                    reason:
                      type: string
                      minLength: 1
                      maxLength: 1024
                    message:
                      type: string
                      maxLength: 32768
                    lastTransitionTime:
                      type: string
                      format: date-time
                    observedGeneration:
                      type: integer
                      format: int64
                      minimum: 0
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
        required:
        - spec
    subresources:
      status: {}
      scale:
        specReplicasPath: .spec.instances
        statusReplicasPath: .status.instances
        labelSelectorPath: .status.selector
    additionalPrinterColumns:
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Instances
      type: integer
      jsonPath: .status.instances
    - name: Ready
      type: integer
      jsonPath: .status.readyInstances
      description: Those that answer.
    - name: Status
      type: string
      jsonPath: .status.phase
  - name: v1beta1
    served: true
    storage: false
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
              instances:
                type: integer
                format: int32
                minimum: 1
                maximum: 50
                default: 1
              imageName:
                type: string
                pattern: ^[^\s]+$
              storage:
                type: object
                properties:
                  size:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  storageClass:
                    type: string
                  resizeInUseVolumes:
                    type: boolean
                    default: true
                required:
                - size
                x-kubernetes-validations:
                - rule: quantity(string(self.size)).compareTo(quantity('1Gi')) >= 0
                  message: the storage has at least 1Gi
                  fieldPath: .size
                - rule: quantity(string(self.size)).compareTo(quantity(string(oldSelf.size))) >= 0
                  message: storage does not shrink
                  fieldPath: .size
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
              postgresql:
                type: object
                properties:
                  parameters:
                    type: object
                    additionalProperties:
                      type: string
                      maxLength: 256
                    maxProperties: 50
                    x-kubernetes-validations:
                    - rule: '!(''fsync'' in self) || self[''fsync''] != ''off'''
                      message: fsync stays on
                  pg_hba:
                    type: array
                    items:
                      type: string
                  shared_preload_libraries:
                    type: array
                    items:
                      type: string
                      maxLength: 63
                    x-kubernetes-list-type: set
                    maxItems: 20
                  synchronous:
                    type: object
                    properties:
                      method:
                        type: string
                        enum:
                        - any
                        - first
                      number:
                        type: integer
                        minimum: 1
                        maximum: 7
                    required:
                    - method
                    - number
              bootstrap:
                type: object
                properties:
                  initdb:
                    type: object
                    properties:
                      database:
                        type: string
                        maxLength: 63
                      owner:
                        type: string
                        maxLength: 63
                      secret:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                        required:
                        - name
                      dataChecksums:
                        type: boolean
                      postInitSQL:
                        type: array
                        items:
                          type: string
                      walSegmentSize:
                        type: integer
                        minimum: 1
                        maximum: 1024
                    x-kubernetes-validations:
                    - rule: '!has(self.walSegmentSize) || self.walSegmentSize in [1,2,4,8,16,32,64,128,256,512,1024]'
                      message: walSegmentSize is a power of two
                  recovery:
                    type: object
                    properties:
                      source:
                        type: string
                      recoveryTarget:
                        type: object
                        properties:
                          targetTime:
                            type: string
                            format: date-time
                          targetXID:
                            type: string
                          targetLSN:
                            type: string
                          exclusive:
                            type: boolean
                    x-kubernetes-validations:
                    - rule: '!has(self.recoveryTarget) || [has(self.recoveryTarget.targetTime), has(self.recoveryTarget.targetXID), has(self.recoveryTarget.targetLSN)].filter(x,
                        x).size() <= 1'
                      message: one target at most
                  pg_basebackup:
                    type: object
                    properties:
                      source:
                        type: string
                        minLength: 1
                    required:
                    - source
                maxProperties: 1
              affinity:
                type: object
                x-kubernetes-preserve-unknown-fields: true
              tolerations:
                type: array
                items:
                  type: object
                  properties:
                    key:
                      type: string
                    operator:
                      type: string
                      enum:
                      - Exists
                      - Equal
                    value:
                      type: string
                    effect:
                      type: string
                    tolerationSeconds:
                      type: integer
                      format: int64
              monitoring:
                type: object
                properties:
                  enablePodMonitor:
                    type: boolean
                    default: false
                  customQueries:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        key:
                          type: string
                      required:
                      - name
                      - key
                default: {}
              failoverDelay:
                type: integer
                format: int32
                default: 0
              switchoverDelay:
                type: integer
                format: int32
                default: 3600
              primaryUpdateStrategy:
                type: string
                enum:
                - unsupervised
                - supervised
                default: unsupervised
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
                  required:
                  - name
              description:
                type: string
                nullable: true
            required:
            - instances
            - storage
            x-kubernetes-validations:
            - rule: '!has(self.postgresql) || !has(self.postgresql.synchronous) || self.postgresql.synchronous.number < self.instances'
              message: number of synchronous standbys must be less than instances
              fieldPath: .postgresql.synchronous.number
            - rule: has(oldSelf.bootstrap) == has(self.bootstrap)
              message: bootstrap is said at creation or never
              optionalOldSelf: false
          status:
            type: object
            properties:
              instances:
                type: integer
              readyInstances:
                type: integer
              phase:
                type: string
              selector:
                type: string
              currentPrimary:
                type: string
              instancesStatus:
                type: object
                additionalProperties:
                  type: array
                  items:
                    type: string
              topology:
                type: object
                properties:
                  instances:
                    type: object
                    additionalProperties:
                      type: object
                      additionalProperties:
                        type: string
              conditions:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                      maxLength: 316
                      pattern: ^[A-Za-z][A-Za-z0-9_./-]*$
                    status:
                      type: string
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                    reason:
                      type: string
                      minLength: 1
                      maxLength: 1024
                    message:
                      type: string
                      maxLength: 32768
                    lastTransitionTime:
                      type: string
                      format: date-time
                    observedGeneration:
                      type: integer
                      format: int64
                      minimum: 0
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
        required:
        - spec
    deprecated: true
    deprecationWarning: 'db.corpus.example/v1beta1 DatabaseCluster goes away: use v1'
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Instances
      type: integer
      jsonPath: .status.instances
