apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: 'Prune=false,Delete=false,ServerSideApply=true'
    kustomize.toolkit.fluxcd.io/prune: disabled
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
    - description: A human-readable description of the current step or the result.
      jsonPath: .status.progress
      name: Progress
      type: string
    - description: The last etcd revision in the snapshot.
      jsonPath: .status.revision
      name: REVISION
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: 'A full snapshot of an etcd cluster. Its Verified condition reports whether a test restore matched etcd''s data. Deleting an EtcdSnapshot does not delete the stored snapshot; only its schedule''s retention does.'
        properties:
          spec:
            default: {}
            description: The desired state.
            properties:
              etcd:
                description: The etcd cluster to snapshot. If omitted, the snapshot is of the store of davit up itself.
                properties:
                  endpoints:
                    description: 'The client URLs of the etcd members, such as https://10.0.0.1:2379. A snapshot is taken from the first member that responds.'
                    items:
                      pattern: '\S'
                      type: string
                    minItems: 1
                    type: array
                  secretRef:
                    description: A Secret in this namespace with the keys ca.crt, tls.crt and tls.key for TLS, and username and password if etcd has authentication enabled.
                    properties:
                      name:
                        type: string
                    type: object
                required:
                - endpoints
                type: object
              locationRef:
                description: 'The BackupLocation in this namespace that stores the snapshot. Defaults to the operator''s default location.'
                properties:
                  name:
                    type: string
                type: object
              scheduleRef:
                description: The EtcdSnapshotSchedule that this snapshot belongs to, if any.
                properties:
                  name:
                    type: string
                type: object
              scheduledTime:
                description: The time the snapshot was due. Set only for scheduled snapshots.
                format: date-time
                type: string
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state, written by the operator.
            properties:
              bytes:
                description: The size of the snapshot, in bytes.
                format: int64
                type: integer
              completionTime:
                description: The time the snapshot completed, including verification.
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
              endpoint:
                description: The client URL of the member that the snapshot was taken from.
                type: string
              failure:
                description: The cause of the failure, if the snapshot failed permanently.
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
                description: The number of times the operator restarted while taking the snapshot. The third restart fails the snapshot.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              revision:
                description: The last etcd revision in the snapshot.
                format: int64
                type: integer
              startTime:
                description: The time the snapshot started.
                format: date-time
                type: string
              storedBytes:
                description: The number of bytes that this snapshot added to the location.
                format: int64
                type: integer
              verification:
                description: The result of verifying the snapshot with a test restore.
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
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
