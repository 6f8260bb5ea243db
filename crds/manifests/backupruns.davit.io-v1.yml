# Made from classes by Davit: change those.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backupruns.davit.io
spec:
  group: davit.io
  names:
    kind: BackupRun
    plural: backupruns
    singular: backuprun
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: '.status.conditions[?(@.type=="Ready")].status'
      name: Ready
      type: string
    - description: The number of objects backed up.
      jsonPath: .status.objects
      name: OBJECTS
      type: integer
    - description: A human-readable description of the current step or the result.
      jsonPath: .status.progress
      name: Progress
      type: string
    - description: The estimated remaining time in human-readable form, such as 3m20s.
      jsonPath: .status.transfer.timeLeft
      name: Time Left
      type: string
    - description: The number of PersistentVolumeClaims whose data was backed up.
      jsonPath: .status.volumes
      name: VOLUMES
      type: integer
    - description: The number of warnings.
      jsonPath: .status.warningCount
      name: Warnings
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: One run of a Backup. Its Verified condition reports whether a test restore succeeded. Deleting a BackupRun or its Backup does not delete the stored backup; retention and BackupRunDeletions do.
        properties:
          spec:
            description: The desired state.
            properties:
              backupRef:
                description: The Backup in this namespace that this run belongs to.
                properties:
                  name:
                    type: string
                type: object
              scheduledTime:
                description: The time the run was due. Set only for scheduled runs.
                format: date-time
                type: string
            required:
            - backupRef
            type: object
            x-kubernetes-validations:
            - message: backupRef.name is required
              rule: 'has(self.backupRef.name)'
          status:
            default:
              observedGeneration: -1
            description: The observed state, written by the operator.
            properties:
              bytes:
                description: The size of the backed-up data in bytes, before deduplication and compression.
                format: int64
                type: integer
              completionTime:
                description: The time the run completed, including verification.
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
              coveredVolumes:
                description: The first 100 volumes whose files were left out because a dump covers them, such as volumes/shop/data-postgres-0.
                items:
                  type: string
                type: array
              failure:
                description: The cause of the failure, if the run failed permanently.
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
              missing:
                description: Resources and discovered volumes that were unavailable during the run. Such a run is partial and never causes a complete run to expire.
                items:
                  properties:
                    cause:
                      description: The reason the resource could not be read.
                      type: string
                    resource:
                      description: 'The resource, such as certificates.example.com, *.example.com for a whole API group, or volumes/shop/uploads for the data of a PersistentVolumeClaim.'
                      type: string
                  type: object
                type: array
              objects:
                description: The number of objects backed up.
                format: int64
                type: integer
              observedGeneration:
                description: The metadata.generation that this status reflects.
                format: int64
                type: integer
              omittedVolumes:
                description: The number of PersistentVolumeClaims whose data was not backed up. The reasons are in warnings and missing.
                format: int64
                type: integer
              progress:
                description: A human-readable description of the current step or the result.
                type: string
              restarts:
                description: The number of times the operator restarted during the run. The third restart fails the run.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              revision:
                description: The resource version at which all objects were read. Unset if they were read at different ones.
                type: string
              skew:
                description: The difference between the highest and the lowest resource version at which objects were read.
                format: int64
                type: integer
              startTime:
                description: The time the run started.
                format: date-time
                type: string
              storedBytes:
                description: The number of bytes that this run added to the location.
                format: int64
                type: integer
              transfer:
                description: The progress of copying volumes and the output of commands. Set only while the backup is being written.
                properties:
                  bytesDone:
                    description: The number of bytes transferred so far, before deduplication and compression.
                    format: int64
                    type: integer
                  estimatedCompletionTime:
                    description: The estimated time at which the transfer ends. Unset if there is no estimate.
                    format: date-time
                    type: string
                  timeLeft:
                    description: The estimated remaining time in human-readable form, such as 3m20s.
                    type: string
                  totalBytes:
                    description: The expected number of bytes. Unset if it is unknown or has been exceeded.
                    format: int64
                    type: integer
                type: object
              unrestorable:
                description: The number of objects that could not be recreated during verification. All other objects can be restored.
                format: int64
                type: integer
              unrestorableObjects:
                description: The first 100 objects that could not be recreated during verification.
                items:
                  properties:
                    cause:
                      description: The reason the object was rejected, or the fields that differ.
                      type: string
                    object:
                      description: The resource, namespace and name of the object, such as deployments.apps/shop/web.
                      type: string
                  type: object
                type: array
              verification:
                description: The result of verifying the backup with a test restore.
                properties:
                  compared:
                    description: The number of objects and data streams that were compared.
                    format: int64
                    type: integer
                  message:
                    description: A summary of what was compared, or of the differences found.
                    type: string
                  passed:
                    description: Whether verification succeeded.
                    type: boolean
                  time:
                    description: The time verification finished.
                    format: date-time
                    type: string
                type: object
              volumes:
                description: The number of PersistentVolumeClaims whose data was backed up.
                format: int64
                type: integer
              warningCount:
                description: The number of warnings.
                format: int64
                type: integer
              warnings:
                description: The first 100 warnings. They are also stored with the backup.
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
