apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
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
    - description: How many objects it has.
      jsonPath: .status.objects
      name: OBJECTS
      priority: 0
      type: integer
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
              backupRef:
                description: The Backup in this namespace that it is a run of.
                properties:
                  name:
                    type: string
                type: object
              scheduledTime:
                description: When it was due, if a schedule started it.
                format: date-time
                type: string
            required:
            - backupRef
            type: object
            x-kubernetes-validations:
            - message: name the Backup in backupRef.name
              rule: 'has(self.backupRef.name)'
          status:
            properties:
              bytes:
                description: The size of everything in it, in bytes.
                format: int64
                type: integer
              completionTime:
                description: When the copy was complete, and restored for a test.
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
              failure:
                description: Why there is no copy, if it was given up.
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
              missing:
                description: Resources that were unavailable. The run is partial, and never expires a complete one.
                items:
                  properties:
                    cause:
                      description: Why it could not be read.
                      type: string
                    resource:
                      description: 'Such as certificates.example.com, or *.example.com for a whole API group.'
                      type: string
                  type: object
                type: array
              objects:
                description: How many objects it has.
                format: int64
                type: integer
              observedGeneration:
                format: int64
                type: integer
              progress:
                description: What it does now, or what became of it.
                type: string
              restarts:
                description: How often the operator stopped while it worked on the run. The third time fails the run.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              revision:
                description: The revision of the cluster that all objects are from, if they are from one.
                type: string
              skew:
                description: The distance between the oldest and the newest revision that objects are from.
                format: int64
                type: integer
              startTime:
                description: When it started.
                format: date-time
                type: string
              storedBytes:
                description: By how many bytes the location has grown.
                format: int64
                type: integer
              unrestorable:
                description: How many objects could not be recreated during verification. The others can be restored.
                format: int64
                type: integer
              unrestorableObjects:
                description: The first hundred of them.
                items:
                  properties:
                    cause:
                      description: Why it was rejected, or the fields that differ.
                      type: string
                    object:
                      description: Such as deployments.apps/shop/web.
                      type: string
                  type: object
                type: array
              verification:
                description: What became of restoring the copy for a test.
                properties:
                  compared:
                    description: How many objects and streams were compared.
                    format: int64
                    type: integer
                  message:
                    description: What differed, or what was compared.
                    type: string
                  passed:
                    description: Whether everything was as it had been.
                    type: boolean
                  time:
                    description: When it ended.
                    format: date-time
                    type: string
                type: object
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
