# Made from classes by Davit: change those.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: 'Prune=false,Delete=false'
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: storedruns.davit.io
spec:
  group: davit.io
  names:
    kind: StoredRun
    plural: storedruns
    singular: storedrun
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 1
      type: date
    - description: The namespace and name of the Backup, as in spec.backup of a Restore.
      jsonPath: .spec.backup
      name: BACKUP
      type: string
    - description: The ID of the cluster that wrote the run, or unknown if it was not recorded.
      jsonPath: .spec.cluster
      name: CLUSTER
      type: string
    - jsonPath: .spec.locationRef.name
      name: Location
      priority: 1
      type: string
    - description: Whether resources were unavailable during the run.
      jsonPath: .spec.partial
      name: PARTIAL
      priority: 1
      type: boolean
    - description: The name of the run, as in spec.run of a Restore.
      jsonPath: .spec.run
      name: RUN
      type: string
    - description: The size of the backed-up data before deduplication and compression, as a quantity that is rounded up, such as 120Mi.
      jsonPath: .spec.size
      name: SIZE
      type: string
    - description: The time the run started.
      jsonPath: .spec.startTime
      name: Started
      type: string
    - description: Whether the run passed its latest verification.
      jsonPath: .spec.verified
      name: VERIFIED
      type: boolean
    - jsonPath: '.status.conditions[?(@.type=="Ready")].status'
      name: Ready
      priority: 1
      type: string
    name: v1
    schema:
      openAPIV3Schema:
        description: Describes a run that is stored in a BackupLocation, whichever cluster wrote it. The operator maintains these objects. Creating, changing or deleting one does not affect the location.
        properties:
          spec:
            description: The desired state.
            properties:
              backup:
                description: The namespace and name of the Backup, as in spec.backup of a Restore.
                type: string
                x-kubernetes-validations:
                - message: must not be blank
                  rule: 'self.matches(''\\S'')'
              cluster:
                description: The ID of the cluster that wrote the run, or unknown if it was not recorded.
                type: string
                x-kubernetes-validations:
                - message: must not be blank
                  rule: 'self.matches(''\\S'')'
              locationRef:
                description: The BackupLocation in this namespace that stores the run.
                properties:
                  name:
                    type: string
                type: object
              partial:
                description: Whether resources were unavailable during the run.
                type: boolean
              run:
                description: The name of the run, as in spec.run of a Restore.
                type: string
                x-kubernetes-validations:
                - message: must not be blank
                  rule: 'self.matches(''\\S'')'
              size:
                description: The size of the backed-up data before deduplication and compression, as a quantity that is rounded up, such as 120Mi.
                type: string
                x-kubernetes-validations:
                - message: must not be blank
                  rule: 'self.matches(''\\S'')'
              startTime:
                description: The time the run started.
                format: date-time
                type: string
              verified:
                description: Whether the run passed its latest verification.
                type: boolean
            required:
            - backup
            - cluster
            - locationRef
            - run
            - size
            - startTime
            type: object
          status:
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
              observedGeneration:
                description: The metadata.generation that this status reflects.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
