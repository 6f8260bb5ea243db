apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: 'Prune=false,Delete=false,ServerSideApply=true'
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: etcdrestores.davit.io
spec:
  group: davit.io
  names:
    kind: EtcdRestore
    plural: etcdrestores
    singular: etcdrestore
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: '.status.conditions[?(@.type=="Ready")].status'
      name: Ready
      type: string
    - description: The name of the EtcdSnapshotSchedule to restore from. The object does not have to exist.
      jsonPath: .spec.schedule
      name: SCHEDULE
      type: string
    - description: A human-readable description of the current step or the result.
      jsonPath: .status.progress
      name: Progress
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: Restores an etcd cluster from a snapshot, or replaces one lost member of a running cluster. An EtcdRestore runs once, even if it is deleted and recreated; to run again, it needs a different name or spec.
        properties:
          spec:
            description: The desired state.
            properties:
              etcd:
                description: A running etcd cluster in which to replace one lost member. Mutually exclusive with schedule and snapshot.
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
              image:
                default: 'docker.io/library/busybox:1.37'
                description: The image of the pods that write to the PersistentVolumeClaims. It must provide sh and sleep.
                type: string
              locationRef:
                description: 'The BackupLocation in this namespace that stores the snapshots. Defaults to the operator''s default location.'
                properties:
                  name:
                    type: string
                type: object
              members:
                description: All members of the cluster to restore or, if etcd is set, the one member to replace.
                items:
                  properties:
                    claimName:
                      description: 'The PersistentVolumeClaim in this namespace that holds the member''s data. No pod may use it during the restore.'
                      type: string
                    directory:
                      description: The data directory within the volume, such as default.etcd. Defaults to the root of the volume.
                      pattern: '^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$'
                      type: string
                    name:
                      description: 'The name of the member, as in etcd''s --name flag.'
                      maxLength: 253
                      pattern: '\S'
                      type: string
                    peerURLs:
                      description: 'The peer URLs of the member, as in etcd''s --initial-advertise-peer-urls flag, such as http://etcd-0.etcd.shop.svc:2380.'
                      items:
                        pattern: '\S'
                        type: string
                      minItems: 1
                      type: array
                  required:
                  - name
                  - peerURLs
                  type: object
                maxItems: 15
                minItems: 1
                type: array
              overwrite:
                default: false
                description: 'If true, deletes the members'' existing data. By default, existing data is never overwritten.'
                type: boolean
              schedule:
                description: The name of the EtcdSnapshotSchedule to restore from. The object does not have to exist.
                type: string
              snapshot:
                description: The name of the EtcdSnapshot to restore. Defaults to the latest verified snapshot of the schedule. Required if several clusters have snapshots of the schedule and this cluster has none.
                type: string
              toRevision:
                description: Restores up to this etcd revision and omits later changes. Mutually exclusive with toTime.
                format: int64
                type: integer
              toTime:
                description: 'Restores up to this time, such as 2026-03-01T12:00:00Z, and omits later changes. The restore fails if the state at that time was not recorded. Mutually exclusive with toRevision.'
                format: date-time
                type: string
            type: object
            x-kubernetes-validations:
            - message: specify either schedule or snapshot to restore a lost cluster, or etcd to replace one lost member
              rule: 'has(self.etcd) != (has(self.schedule) || has(self.snapshot))'
            - message: every member needs a claimName to restore a cluster; with etcd, specify exactly one member
              rule: 'has(self.etcd) ? size(self.members) == 1 : self.members.all(m, has(m.claimName))'
            - message: member names must be unique
              rule: 'self.members.all(m, self.members.exists_one(n, n.name == m.name))'
            - message: set toRevision or toTime, not both
              rule: '!has(self.toRevision) || !has(self.toTime)'
          status:
            default:
              observedGeneration: -1
            description: The observed state, written by the operator.
            properties:
              completionTime:
                description: The time the restore finished. A finished EtcdRestore does not run again.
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
              continuedRevision:
                description: The revision at which the restored cluster continues. It is higher than every revision that the location has recorded.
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
              members:
                description: The names of the members that have been restored.
                items:
                  type: string
                type: array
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
              restoredState:
                description: 'A human-readable description of when the original cluster was in the restored state, such as 2026-03-01T12:00:00Z. It has a warning if toTime may not have been met.'
                type: string
              revision:
                description: The last revision of the original cluster that was restored.
                format: int64
                type: integer
              snapshot:
                description: The name of the EtcdSnapshot being restored.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
