apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
  name: restores.davit.io
spec:
  group: davit.io
  names:
    kind: Restore
    plural: restores
    singular: restore
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: '.status.conditions[?(@.type=="Ready")].status'
      name: Ready
      type: string
    - description: The name of the Backup to restore from, or namespace/name for a Backup of another namespace. The Backup object does not have to exist.
      jsonPath: .spec.backup
      name: BACKUP
      priority: 0
      type: string
    - description: A human-readable description of the current step or the result.
      jsonPath: .status.progress
      name: Progress
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: Restores a backup. A Restore runs once; create another one to restore again.
        properties:
          spec:
            description: The desired state.
            properties:
              backup:
                description: The name of the Backup to restore from, or namespace/name for a Backup of another namespace. The Backup object does not have to exist.
                type: string
                x-kubernetes-validations:
                - message: must not be blank
                  rule: 'self.matches(''\\S'')'
              conflictPolicies:
                additionalProperties:
                  enum:
                  - Fail
                  - Recreate
                  - Skip
                  - Update
                  type: string
                description: 'Overrides conflictPolicy per resource, such as deployments.apps. {volumes: Recreate} replaces the files of existing PVCs. {commands: Update} runs restore commands in pods that existed before the restore.'
                type: object
              conflictPolicy:
                default: Skip
                description: 'How to treat an existing object that differs from the backup: Skip leaves it, Update overwrites it, Recreate deletes and recreates it, and Fail aborts the restore before anything is changed. Namespaces, PVs, PVCs, CRDs, service accounts and RBAC objects are never deleted, and an existing PVC keeps its files.'
                enum:
                - Fail
                - Recreate
                - Skip
                - Update
                type: string
              dryRun:
                default: false
                description: If true, nothing is changed, and the status reports what would be changed.
                type: boolean
              excludedResources:
                description: The resources to exclude, in the same format as resources.
                items:
                  pattern: '\S'
                  type: string
                type: array
              locationRef:
                description: 'The BackupLocation in this namespace that stores the backup. Defaults to the operator''s default location.'
                properties:
                  name:
                    type: string
                type: object
              namespaceMapping:
                additionalProperties:
                  type: string
                description: Maps namespaces in the backup to the namespaces to restore them into.
                type: object
              namespaces:
                description: The namespaces to restore, by their names in the backup. Defaults to everything in the backup.
                items:
                  pattern: '\S'
                  type: string
                type: array
              resources:
                description: 'The resources to restore, such as deployments.apps, secrets or *.example.com. Use volumes for volume data and commands for the output of commands. Defaults to all.'
                items:
                  pattern: '\S'
                  type: string
                type: array
              run:
                description: The name of the BackupRun to restore. Defaults to the latest verified run. Required if several clusters have runs of the Backup and this cluster has none.
                type: string
              selector:
                description: A label selector that restricts the objects to restore.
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
              statusOf:
                description: The resources whose status is also restored, such as certificates.example.com.
                items:
                  pattern: '\S'
                  type: string
                type: array
            required:
            - backup
            type: object
          status:
            description: The observed state, written by the operator.
            properties:
              changes:
                description: The first 100 changes and failures. For a dry run, the changes that would be made.
                items:
                  properties:
                    action:
                      description: 'The outcome: Created, Updated, Recreated, Restored, Skipped or Failed.'
                      type: string
                    detail:
                      description: The fields that differ, or the reason for the outcome.
                      type: string
                    object:
                      description: The resource, namespace and name of the object, such as deployments.apps/shop/web.
                      type: string
                  type: object
                type: array
              completionTime:
                description: The time the restore finished. A finished Restore does not run again.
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
              created:
                description: The number of objects created.
                format: int64
                type: integer
              failed:
                description: The number of objects that could not be restored.
                format: int64
                type: integer
              failure:
                description: The cause of the failure, if the restore failed permanently.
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
              progress:
                description: A human-readable description of the current step or the result.
                type: string
              restarts:
                description: The number of times the operator restarted during the restore. The third restart fails the restore.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              run:
                description: The name of the BackupRun being restored.
                type: string
              skipped:
                description: The number of objects skipped because they already existed or are never restored.
                format: int64
                type: integer
              total:
                description: The number of objects to restore.
                format: int64
                type: integer
              updated:
                description: The number of objects updated or recreated.
                format: int64
                type: integer
              warnings:
                description: The first 100 warnings, such as a changed node port, a pending PVC or a filter that matches nothing.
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
