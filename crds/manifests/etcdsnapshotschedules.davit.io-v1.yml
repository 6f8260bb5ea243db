# Made from classes by Davit: change those.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdsnapshotschedules.davit.io
spec:
  group: davit.io
  names:
    kind: EtcdSnapshotSchedule
    plural: etcdsnapshotschedules
    singular: etcdsnapshotschedule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: '.status.conditions[?(@.type=="Ready")].status'
      name: Ready
      type: string
    - description: 'The schedule in cron format, such as "0 * * * *".'
      jsonPath: .spec.schedule
      name: SCHEDULE
      type: string
    - description: The start time of the latest verified snapshot.
      jsonPath: .status.lastVerifiedTime
      name: Last Verified
      type: string
    - description: The latest etcd revision known to be restorable.
      jsonPath: .status.restorableRevision
      name: Restorable
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: Defines the schedule and retention of etcd snapshots. Changes between snapshots are recorded as well.
        properties:
          spec:
            description: The desired state.
            properties:
              etcd:
                description: The etcd cluster to snapshot. If omitted, the snapshots are of the store of davit up itself.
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
              keepChanges:
                default: true
                description: If true, continuously records the changes after each snapshot, so that only the last few seconds can be lost. Applies only if etcd is set.
                type: boolean
              locationRef:
                description: 'The BackupLocation in this namespace that stores the snapshots. Defaults to the operator''s default location.'
                properties:
                  name:
                    type: string
                type: object
              retention:
                default: 5
                description: The number of most recent verified snapshots to keep.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              schedule:
                description: 'The schedule in cron format, such as "0 * * * *".'
                type: string
                x-kubernetes-validations:
                - message: must not be blank
                  rule: 'self.matches(''\\S'')'
              suspend:
                default: false
                description: If true, no snapshots are started. Changes are still recorded.
                type: boolean
              takeover:
                description: Extends retention to snapshots that other clusters wrote to the location. By default, those snapshots are never deleted.
                properties:
                  by:
                    description: The ID of the cluster that takes over, as shown in the ForeignRuns condition. The takeover has no effect in any other cluster.
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                  from:
                    description: The IDs of the clusters whose backups are taken over, as shown in the ForeignRuns condition. Use unknown for backups that record no cluster.
                    items:
                      pattern: '\S'
                      type: string
                    minItems: 1
                    type: array
                required:
                - by
                - from
                type: object
              timeZone:
                description: The time zone of the schedule, such as Europe/Berlin. Defaults to UTC.
                type: string
            required:
            - schedule
            type: object
          status:
            default:
              observedGeneration: -1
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
              lastScheduleTime:
                description: The last time a snapshot was due.
                format: date-time
                type: string
              lastVerifiedTime:
                description: The start time of the latest verified snapshot.
                format: date-time
                type: string
              missedSnapshots:
                description: The number of scheduled snapshots that did not start in time.
                format: int64
                type: integer
              nextScheduleTime:
                description: The next time a snapshot is due.
                format: date-time
                type: string
              observedGeneration:
                description: The metadata.generation that this status reflects.
                format: int64
                type: integer
              restorableRevision:
                description: The latest etcd revision known to be restorable.
                format: int64
                type: integer
              specChangeTime:
                description: The time the spec last changed. Earlier failures do not count against the current spec.
                format: date-time
                type: string
              storage:
                description: What the location held when it was last read.
                properties:
                  damagedRuns:
                    description: 'The number of this cluster''s runs that are damaged.'
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  deletions:
                    description: The number of runs that have been deleted deliberately.
                    format: int64
                    type: integer
                  lastDamageTime:
                    description: The time damage was last found.
                    format: date-time
                    type: string
                  lastStoredTime:
                    description: The time the newest run was stored.
                    format: date-time
                    type: string
                  locationId:
                    description: Identifies the directory or bucket. Moving to another one is not a loss.
                    type: string
                  loss:
                    description: A loss or damage that is not yet acknowledged.
                    properties:
                      lostRuns:
                        description: The number of runs that have disappeared. Zero if runs are only damaged.
                        format: int32
                        maximum: 2147483647
                        minimum: -2147483648
                        type: integer
                      time:
                        description: The time it was detected. To acknowledge it, set the annotation davit.io/acknowledge-loss to this value.
                        format: date-time
                        type: string
                    type: object
                  runs:
                    description: The number of stored runs, including those of other clusters.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                type: object
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
