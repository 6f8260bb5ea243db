# Made from classes by Davit: change those.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backuprundeletions.davit.io
spec:
  group: davit.io
  names:
    kind: BackupRunDeletion
    plural: backuprundeletions
    singular: backuprundeletion
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: '.status.conditions[?(@.type=="Ready")].status'
      name: Ready
      type: string
    - description: 'The name of the run''s Backup, or namespace/name for a Backup of another namespace. The Backup object does not have to exist.'
      jsonPath: .spec.backup
      name: BACKUP
      type: string
    - description: 'The name of the run in the location, including the suffix after @ if it has one.'
      jsonPath: .spec.run
      name: RUN
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: Permanently deletes a run from its location, with its BackupRun and its volume snapshots. A BackupRunDeletion runs once; create another one to try again.
        properties:
          spec:
            description: The desired state.
            properties:
              allowLastVerified:
                description: Whether to delete the run even if it is the last verified one, or the last verified one that is not partial, that its cluster wrote for the Backup.
                type: boolean
              backup:
                description: 'The name of the run''s Backup, or namespace/name for a Backup of another namespace. The Backup object does not have to exist.'
                maxLength: 317
                pattern: '^([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*$'
                type: string
              cluster:
                description: The ID of the cluster that wrote the run, or unknown if the run records none or is corrupt. Required unless this cluster wrote the run.
                type: string
              locationRef:
                description: 'The BackupLocation in this namespace that stores the run. Defaults to the operator''s default location.'
                properties:
                  name:
                    type: string
                type: object
              run:
                description: 'The name of the run in the location, including the suffix after @ if it has one.'
                maxLength: 317
                type: string
                x-kubernetes-validations:
                - message: must not be blank
                  rule: 'self.matches(''\\S'')'
            required:
            - backup
            - run
            type: object
            x-kubernetes-validations:
            - message: spec is immutable; create another BackupRunDeletion
              rule: 'self == oldSelf'
            - message: locationRef.name is required
              rule: '!has(self.locationRef) || has(self.locationRef.name)'
          status:
            default:
              observedGeneration: -1
            description: The observed state, written by the operator.
            properties:
              completionTime:
                description: The time the deletion completed.
                format: date-time
                type: string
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
              failure:
                description: The cause, if the request was rejected or failed permanently.
                properties:
                  message:
                    description: A human-readable description of the failure.
                    type: string
                  reason:
                    description: A machine-readable CamelCase reason, such as NoSpace.
                    type: string
                  time:
                    description: The time of the failure.
                    format: date-time
                    type: string
                type: object
              observedGeneration:
                description: The metadata.generation that this status reflects.
                format: int64
                type: integer
              runStartTime:
                description: The time the run started. Set when the request is accepted, before anything is deleted.
                format: date-time
                type: string
              warnings:
                description: What the deletion left behind.
                items:
                  type: string
                type: array
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
