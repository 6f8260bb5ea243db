apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: schedules.backup.corpus.example
spec:
  group: backup.corpus.example
  scope: Namespaced
  names:
    kind: Schedule
    plural: schedules
    shortNames:
    - bsched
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
              schedule:
                type: string
                minLength: 1
                maxLength: 64
                pattern: ^(@(hourly|daily|weekly|monthly|yearly)|@every .+|(\S+ ){4}\S+)$
              paused:
                type: boolean
                default: false
              skipImmediately:
                type: boolean
                nullable: true
              useOwnerReferencesInBackup:
                type: boolean
                nullable: true
              template:
                type: object
                properties:
                  includedNamespaces:
                    type: array
                    items:
                      type: string
                      maxLength: 63
                    maxItems: 100
                    nullable: true
                    default:
                    - '*'
                  excludedNamespaces:
                    type: array
                    items:
                      type: string
                      maxLength: 63
                    maxItems: 100
                    nullable: true
                  includedResources:
                    type: array
                    items:
                      type: string
                    nullable: true
                  labelSelector:
                    type: object
                    properties:
                      matchLabels:
                        type: object
                        additionalProperties:
                          type: string
                      matchExpressions:
                        type: array
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                            operator:
                              type: string
                            values:
                              type: array
                              items:
                                type: string
                              x-kubernetes-list-type: atomic
                          required:
                          - key
                          - operator
                        x-kubernetes-list-type: atomic
                    x-kubernetes-map-type: atomic
                    nullable: true
                  orLabelSelectors:
                    type: array
                    items:
                      type: object
                      properties:
                        matchLabels:
                          type: object
                          additionalProperties:
                            type: string
                        matchExpressions:
                          type: array
                          items:
                            type: object
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                type: array
                                items:
                                  type: string
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                          x-kubernetes-list-type: atomic
                      x-kubernetes-map-type: atomic
                      nullable: true
                    nullable: true
                  ttl:
                    type: string
                    maxLength: 32
                    x-kubernetes-validations:
                    - rule: duration(self) >= duration('1h')
                      message: backups are kept for at least an hour
                  storageLocation:
                    type: string
                    default: default
                  volumeSnapshotLocations:
                    type: array
                    items:
                      type: string
                  snapshotVolumes:
                    type: boolean
                    nullable: true
                  itemOperationTimeout:
                    type: string
                  hooks:
                    type: object
                    properties:
                      resources:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            includedNamespaces:
                              type: array
                              items:
                                type: string
                              nullable: true
                            pre:
                              type: array
                              items:
                                type: object
                                properties:
                                  exec:
                                    type: object
                                    properties:
                                      command:
                                        type: array
                                        items:
                                          type: string
                                        minItems: 1
                                      container:
                                        type: string
                                      onError:
                                        type: string
                                        enum:
                                        - Continue
                                        - Fail
                                      timeout:
                                        type: string
                                    required:
                                    - command
                                required:
                                - exec
                            post:
                              type: array
                              items:
                                type: object
                                properties:
                                  exec:
                                    type: object
                                    properties:
                                      command:
                                        type: array
                                        items:
                                          type: string
                                        minItems: 1
                                      onError:
                                        type: string
                                        enum:
                                        - Continue
                                        - Fail
                                    required:
                                    - command
                                required:
                                - exec
                          required:
                          - name
                        nullable: true
                  orderedResources:
                    type: object
                    additionalProperties:
                      type: string
                    nullable: true
                  resourcePolicy:
                    type: object
                    properties:
                      kind:
                        type: string
                      name:
                        type: string
                      apiGroup:
                        type: string
                        nullable: true
                    required:
                    - kind
                    - name
                    x-kubernetes-map-type: atomic
                  metadata:
                    type: object
                    properties:
                      labels:
                        type: object
                        additionalProperties:
                          type: string
            required:
            - schedule
            - template
          status:
            type: object
            properties:
              phase:
                type: string
                enum:
                - New
                - Enabled
                - FailedValidation
              lastBackup:
                type: string
                format: date-time
                nullable: true
              lastSkipped:
                type: string
                format: date-time
                nullable: true
              validationErrors:
                type: array
                items:
                  type: string
        required:
        - spec
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Status
      type: string
      jsonPath: .status.phase
    - name: Schedule
      type: string
      jsonPath: .spec.schedule
    - name: LastBackup
      type: date
      jsonPath: .status.lastBackup
    - name: Paused
      type: boolean
      jsonPath: .spec.paused
    selectableFields:
    - jsonPath: .spec.template.storageLocation
    - jsonPath: .spec.paused
