# Made from classes by Davit: change those.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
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
    - description: The EtcdSnapshotSchedule whose snapshots are restored. It need not exist any more.
      jsonPath: .spec.schedule
      name: SCHEDULE
      priority: 0
      type: string
    - description: What happens now, or what became of it.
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
              etcd:
                description: The cluster that has lost one member, and goes on without it.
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
              image:
                default: 'docker.io/library/busybox:1.37'
                description: The image of the pods that write into the claims. It has the commands sh and sleep.
                type: string
              locationRef:
                description: 'The BackupLocation in this namespace that has the snapshots. By default it is the operator''s own.'
                properties:
                  name:
                    type: string
                type: object
              members:
                description: All members of the restored cluster, or the one that was lost.
                items:
                  properties:
                    claimName:
                      description: The PersistentVolumeClaim in this namespace that has its data. No pod may use it meanwhile.
                      type: string
                    directory:
                      description: The data directory in that volume, such as default.etcd. By default it is the volume itself.
                      pattern: '^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$'
                      type: string
                    name:
                      description: 'As etcd''s --name.'
                      maxLength: 253
                      pattern: '\S'
                      type: string
                    peerURLs:
                      description: 'As etcd''s --initial-advertise-peer-urls, such as http://etcd-0.etcd.shop.svc:2380.'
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
                description: Deletes the data that members have. By default nothing is restored over them.
                type: boolean
              schedule:
                description: The EtcdSnapshotSchedule whose snapshots are restored. It need not exist any more.
                type: string
              snapshot:
                description: The EtcdSnapshot. By default it is the newest verified one of the schedule.
                type: string
              toRevision:
                description: Leaves out what was changed after this revision of etcd.
                format: int64
                type: integer
              toTime:
                description: 'Omits the changes that were made after this time, such as 2026-03-01T12:00:00Z.'
                format: date-time
                type: string
            type: object
            x-kubernetes-validations:
            - message: name a schedule or a snapshot to restore a lost cluster, or in etcd a cluster that has lost one member
              rule: 'has(self.etcd) != (has(self.schedule) || has(self.snapshot))'
            - message: a cluster is restored into the claims of its members, each with claimName; with etcd, name one member
              rule: 'has(self.etcd) ? size(self.members) == 1 : self.members.all(m, has(m.claimName))'
            - message: give each member a name of its own
              rule: 'self.members.all(m, self.members.exists_one(n, n.name == m.name))'
            - message: set toRevision or toTime, not both
              rule: '!has(self.toRevision) || !has(self.toTime)'
          status:
            properties:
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
              members:
                description: The members that are done.
                items:
                  type: string
                type: array
              observedGeneration:
                format: int64
                type: integer
              progress:
                description: What happens now, or what became of it.
                type: string
              restarts:
                description: How often the operator stopped while it worked on the restore. The third time fails it.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              revision:
                description: The last revision of the lost cluster that is back.
                format: int64
                type: integer
              snapshot:
                description: The EtcdSnapshot that is restored.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
