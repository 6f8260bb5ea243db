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
    - description: 'When snapshots are taken, as a cron expression such as "0 * * * *".'
      jsonPath: .spec.schedule
      name: SCHEDULE
      priority: 0
      type: string
    - description: When the newest verified snapshot was started.
      jsonPath: .status.lastVerifiedTime
      name: Last Verified
      priority: 0
      type: string
    - description: The last revision of etcd that can be restored, as it was known last.
      jsonPath: .status.restorableRevision
      name: Restorable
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
            properties:
              etcd:
                description: The cluster that snapshots are taken of. Without it, they are of what davit up keeps its objects in itself.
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
              keepChanges:
                default: true
                description: 'With etcd: keeps each change after a snapshot, too, so that only the last seconds can be lost.'
                type: boolean
              locationRef:
                description: 'The BackupLocation in this namespace that the copies go to. By default it is the operator''s own.'
                properties:
                  name:
                    type: string
                type: object
              retention:
                default: 5
                description: How many verified snapshots are kept, the newest ones.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              schedule:
                description: 'When snapshots are taken, as a cron expression such as "0 * * * *".'
                type: string
                x-kubernetes-validations:
                - message: must not be blank
                  rule: 'self.matches(''\\S'')'
              suspend:
                default: false
                description: No snapshots are started while this is true. Changes are still kept.
                type: boolean
              takeover:
                description: Applies retention also to the snapshots of other clusters, which are kept otherwise.
                properties:
                  by:
                    description: 'The cluster that takes over: the UID of its namespace kube-system. In any other cluster the takeover has no effect.'
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                  from:
                    description: The UIDs of the clusters whose runs it takes over; unknown stands for runs that record no cluster.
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
                description: The time zone of the schedule, such as Europe/Berlin. The default is UTC.
                type: string
            required:
            - schedule
            type: object
          status:
            properties:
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
              lastScheduleTime:
                description: When a snapshot was due last.
                format: date-time
                type: string
              lastVerifiedTime:
                description: When the newest verified snapshot was started.
                format: date-time
                type: string
              missedSnapshots:
                description: Snapshots that were due and did not start in time.
                format: int64
                type: integer
              nextScheduleTime:
                description: When the next one is due.
                format: date-time
                type: string
              observedGeneration:
                format: int64
                type: integer
              restorableRevision:
                description: The last revision of etcd that can be restored, as it was known last.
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
