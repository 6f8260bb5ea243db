# Made from classes by Davit: change those.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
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
    - description: 'The Backup''s name, which need not exist any more. One of another namespace is named namespace/name.'
      jsonPath: .spec.backup
      name: BACKUP
      priority: 0
      type: string
    - description: What it does now, or what became of it.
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
        properties:
          spec:
            properties:
              backup:
                description: 'The Backup''s name, which need not exist any more. One of another namespace is named namespace/name.'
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
                description: 'Other policies for some resources, such as deployments.apps. With volumes: Recreate the files of claims that are there are replaced, with commands: Update data are restored into pods that were there before.'
                type: object
              conflictPolicy:
                default: Skip
                description: 'What happens to an object that is there and differs: Skip leaves it, Update makes it as it was, Recreate deletes it first, Fail ends the restore before anything is changed. Namespaces, volumes, claims, definitions, accounts and roles are never deleted; a claim that is there keeps its files.'
                enum:
                - Fail
                - Recreate
                - Skip
                - Update
                type: string
              dryRun:
                default: false
                description: Changes nothing; the status shows what would be changed.
                type: boolean
              excludedResources:
                description: All resources but these.
                items:
                  pattern: '\S'
                  type: string
                type: array
              locationRef:
                description: 'The BackupLocation in this namespace that has the copy. By default it is the operator''s own.'
                properties:
                  name:
                    type: string
                type: object
              namespaceMapping:
                additionalProperties:
                  type: string
                description: Namespaces to restore into, by those that the objects were in.
                type: object
              namespaces:
                description: Only what was in these namespaces.
                items:
                  pattern: '\S'
                  type: string
                type: array
              resources:
                description: 'Only these resources, such as deployments.apps, secrets or *.example.com. The files of volumes are called volumes here, and what commands have written commands.'
                items:
                  pattern: '\S'
                  type: string
                type: array
              run:
                description: 'The BackupRun''s name. By default it is the newest verified run.'
                type: string
              selector:
                description: Only objects with these labels.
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
                description: Resources whose status is restored too, such as certificates.example.com.
                items:
                  pattern: '\S'
                  type: string
                type: array
            required:
            - backup
            type: object
          status:
            properties:
              changes:
                description: 'What is changed, or would be, and what failed: the first hundred.'
                items:
                  properties:
                    action:
                      description: 'Created, Updated, Recreated, Restored, Skipped or Failed.'
                      type: string
                    detail:
                      description: Fields that differ, or the cause.
                      type: string
                    object:
                      description: Such as deployments.apps/shop/web.
                      type: string
                  type: object
                type: array
              completionTime:
                description: When it ended. It does not begin again.
                format: date-time
                type: string
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      type: string
                    message:
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      maxLength: 1024
                      minLength: 1
                      pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$'
                      type: string
                    status:
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      type: string
                    type:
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
                description: How many of them were made.
                format: int64
                type: integer
              failed:
                description: How many could not be restored.
                format: int64
                type: integer
              failure:
                description: Why it was given up, if it was.
                properties:
                  message:
                    description: In a sentence.
                    type: string
                  reason:
                    description: In one word, such as NoSpace.
                    type: string
                  time:
                    description: When it was given up.
                    format: date-time
                    type: string
                type: object
              observedGeneration:
                format: int64
                type: integer
              progress:
                description: What it does now, or what became of it.
                type: string
              restarts:
                description: How often the operator stopped while it worked on the Restore. The third time fails it.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              run:
                description: The BackupRun that is restored.
                type: string
              skipped:
                description: How many were there already, or are never restored.
                format: int64
                type: integer
              total:
                description: How many objects are to be restored.
                format: int64
                type: integer
              updated:
                description: How many were changed or made again.
                format: int64
                type: integer
              warnings:
                description: 'What needs attention although nothing failed, such as a changed node port, a pending PVC or a filter that matches nothing: the first hundred.'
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
