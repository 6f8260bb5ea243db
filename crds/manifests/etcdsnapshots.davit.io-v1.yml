# Made from classes by Davit: change those.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdsnapshots.davit.io
spec:
  group: davit.io
  names:
    kind: EtcdSnapshot
    plural: etcdsnapshots
    singular: etcdsnapshot
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: '.status.conditions[?(@.type=="Ready")].status'
      name: Ready
      type: string
    - description: What happens now, or what became of it.
      jsonPath: .status.progress
      name: Progress
      priority: 0
      type: string
    - description: The last revision of etcd that is in it.
      jsonPath: .status.revision
      name: REVISION
      priority: 0
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            default: {}
            properties:
              etcd:
                description: The cluster that it is of. Without it, it is of what davit up keeps its objects in itself.
                properties:
                  endpoints:
                    description: 'The client URLs of its members, such as https://10.0.0.1:2379. A snapshot is taken from one of them: the first that answers.'
                    items:
                      pattern: '\S'
                      type: string
                    minItems: 1
                    type: array
                  secretRef:
                    description: A Secret with ca.crt, tls.crt and tls.key for TLS, and with username and password if etcd has authentication enabled.
                    properties:
                      name:
                        type: string
                    type: object
                required:
                - endpoints
                type: object
              locationRef:
                description: 'The BackupLocation in this namespace that the copy goes to. By default it is the operator''s own.'
                properties:
                  name:
                    type: string
                type: object
              scheduleRef:
                description: The EtcdSnapshotSchedule that it belongs to, if there is one.
                properties:
                  name:
                    type: string
                type: object
              scheduledTime:
                description: When it was due, if a schedule started it.
                format: date-time
                type: string
            type: object
          status:
            properties:
              bytes:
                description: The size of the snapshot, in bytes.
                format: int64
                type: integer
              completionTime:
                description: When it was complete, and restored for a test.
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
              endpoint:
                description: The member that it is from.
                type: string
              failure:
                description: Why there is none, if it was given up.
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
                description: What happens now, or what became of it.
                type: string
              restarts:
                description: How often the operator stopped while it worked on the snapshot. The third time fails it.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              revision:
                description: The last revision of etcd that is in it.
                format: int64
                type: integer
              startTime:
                description: When it was started.
                format: date-time
                type: string
              storedBytes:
                description: By how many bytes the location has grown.
                format: int64
                type: integer
              verification:
                description: What became of restoring it for a test.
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
        type: object
    served: true
    storage: true
    subresources:
      status: {}
