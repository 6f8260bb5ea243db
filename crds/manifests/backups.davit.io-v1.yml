# Made from classes by Davit: change those.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backups.davit.io
spec:
  group: davit.io
  names:
    kind: Backup
    plural: backups
    shortNames:
    - bk
    singular: backup
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: '.status.conditions[?(@.type=="Ready")].status'
      name: Ready
      type: string
    - description: The number of most recent verified runs to keep. Without retention, retentionDays and gfs, all runs are kept.
      jsonPath: .spec.retention
      name: RETENTION
      type: integer
    - description: 'The schedule in cron format, such as "0 3 * * *". If omitted, create BackupRuns manually.'
      jsonPath: .spec.schedule
      name: SCHEDULE
      type: string
    - description: The namespace whose objects and volumes to back up. Shorthand for an entry in sources with that namespace.
      jsonPath: .spec.source
      name: SOURCE
      type: string
    - description: The start time of the latest verified run in the location. For a Git location, where runs are not verified, that of the latest run.
      jsonPath: .status.lastVerifiedTime
      name: Last Verified
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: Defines what to back up, the schedule, and the retention policy.
        properties:
          spec:
            description: The desired state.
            properties:
              activeDeadlineSeconds:
                description: How long a run may take, including retries and the wait for other runs, before it fails. Defaults to 86400, one day.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              concurrencyPolicy:
                default: Forbid
                description: 'How to treat a run that is due while another is in progress: Allow runs them concurrently, Forbid skips the new run, and Replace cancels the old one.'
                enum:
                - Allow
                - Forbid
                - Replace
                type: string
              drill:
                description: Regularly restores the newest run into a scratch namespace and checks its data.
                properties:
                  activeDeadlineSeconds:
                    description: How long a drill may take before it fails. Defaults to 14400, four hours.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  checks:
                    description: The checks, which run in order, each as a Job without a token or network access.
                    items:
                      properties:
                        claimNames:
                          description: 'The PersistentVolumeClaims to mount, each at /volumes/NAME. Defaults to all, or to none if dumps is set.'
                          items:
                            pattern: '\S'
                            type: string
                          type: array
                        command:
                          description: The command and its arguments. It does not run in a shell.
                          items:
                            type: string
                          minItems: 1
                          type: array
                        dumps:
                          description: 'The names of the command sources whose dumps to provide, each as the file /dumps/NAME. The check also gets /scratch, with the capacity of the PVCs that they cover.'
                          items:
                            pattern: '\S'
                            type: string
                          type: array
                        image:
                          description: The container image.
                          pattern: '\S'
                          type: string
                        name:
                          allOf:
                          - pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'
                          description: The name of the check.
                          maxLength: 40
                          pattern: '\S'
                          type: string
                        networkProbeImage:
                          description: 'The BusyBox image that tests whether the network is closed before the command starts. Defaults to docker.io/library/busybox:1.37.'
                          type: string
                        runAsUser:
                          description: 'The user ID to run as, under the restricted Pod Security Standard. Defaults to the image''s user.'
                          format: int64
                          minimum: 1
                          type: integer
                        skipNetworkProbe:
                          description: If true, the command starts without that test. In a cluster that does not enforce NetworkPolicies, it can then reach production.
                          type: boolean
                        timeoutSeconds:
                          description: 'How long the command may run. Defaults to the rest of the drill''s deadline, and is at most a day.'
                          format: int32
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        tolerations:
                          description: The tolerations of the pod, for volumes that only tainted nodes can reach.
                          items:
                            properties:
                              effect:
                                type: string
                              key:
                                type: string
                              operator:
                                type: string
                              tolerationSeconds:
                                format: int64
                                type: integer
                              value:
                                type: string
                            type: object
                          type: array
                      required:
                      - command
                      - image
                      - name
                      type: object
                    maxItems: 16
                    type: array
                  excludedResources:
                    description: The resources and volumes to exclude, as in a Restore.
                    items:
                      pattern: '\S'
                      type: string
                    type: array
                  schedule:
                    description: 'The schedule in cron format, in the Backup''s time zone.'
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                  scratchNamespace:
                    description: 'The namespace to restore into. It must have the label davit.io/drills=allowed.'
                    maxLength: 63
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                  sourceNamespace:
                    description: The namespace in the backup whose volumes are restored and whose objects are validated.
                    maxLength: 63
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                  storageClassMapping:
                    additionalProperties:
                      type: string
                    description: Maps StorageClass names in the backup to those to use instead. A drill needs the reclaim policy Delete.
                    type: object
                required:
                - schedule
                - scratchNamespace
                - sourceNamespace
                type: object
                x-kubernetes-validations:
                - message: scratchNamespace must differ from sourceNamespace
                  rule: 'self.sourceNamespace != self.scratchNamespace'
              gfs:
                description: 'Grandfather-father-son retention: keeps one verified run per period, in addition to the runs that retention keeps.'
                properties:
                  daily:
                    default: 0
                    description: The number of days for which one run is kept.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  monthly:
                    default: 0
                    description: The number of months for which one run is kept.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  weekly:
                    default: 0
                    description: The number of weeks for which one run is kept.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  yearly:
                    default: 0
                    description: The number of years for which one run is kept.
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: at least one of daily, weekly, monthly and yearly must be positive
                  rule: 'self.daily + self.weekly + self.monthly + self.yearly > 0'
              hooks:
                description: Commands that run in pods before and after the application data is captured.
                properties:
                  post:
                    description: The hooks that run, in order, as soon as the snapshots are taken and the other data is copied. They also run if the run fails, is deleted or is interrupted, and may run more than once.
                    items:
                      properties:
                        command:
                          description: 'The command and its arguments, such as [fsfreeze, --freeze, /data]. It does not run in a shell.'
                          items:
                            type: string
                          minItems: 1
                          type: array
                        container:
                          description: The container in each pod. Defaults to the one that kubectl exec uses.
                          type: string
                        name:
                          description: The name of the hook in messages.
                          maxLength: 63
                          pattern: '\S'
                          type: string
                        namespace:
                          description: The namespace of the pods. Defaults to the namespace of this object.
                          maxLength: 63
                          pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'
                          type: string
                        onError:
                          description: 'What happens if the command fails or times out, or if no pod is running: Fail fails the backup or restore, and Continue reports a warning. Defaults to Fail.'
                          enum:
                          - Continue
                          - Fail
                          type: string
                        podSelector:
                          description: Selects the pods. The command runs in each running pod, in name order.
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
                        timeoutSeconds:
                          description: How long to wait for the command in each pod. After that, the hook has failed. Kubernetes does not stop the command. Defaults to 30.
                          format: int32
                          maximum: 86400
                          minimum: 0
                          type: integer
                      required:
                      - command
                      - name
                      - podSelector
                      type: object
                      x-kubernetes-validations:
                      - message: timeoutSeconds must be positive
                        rule: '!has(self.timeoutSeconds) || self.timeoutSeconds > 0'
                    maxItems: 20
                    type: array
                  pre:
                    description: The hooks that run, in order, before volumes and commands are backed up.
                    items:
                      properties:
                        command:
                          description: 'The command and its arguments, such as [fsfreeze, --freeze, /data]. It does not run in a shell.'
                          items:
                            type: string
                          minItems: 1
                          type: array
                        container:
                          description: The container in each pod. Defaults to the one that kubectl exec uses.
                          type: string
                        name:
                          description: The name of the hook in messages.
                          maxLength: 63
                          pattern: '\S'
                          type: string
                        namespace:
                          description: The namespace of the pods. Defaults to the namespace of this object.
                          maxLength: 63
                          pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'
                          type: string
                        onError:
                          description: 'What happens if the command fails or times out, or if no pod is running: Fail fails the backup or restore, and Continue reports a warning. Defaults to Fail.'
                          enum:
                          - Continue
                          - Fail
                          type: string
                        podSelector:
                          description: Selects the pods. The command runs in each running pod, in name order.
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
                        timeoutSeconds:
                          description: How long to wait for the command in each pod. After that, the hook has failed. Kubernetes does not stop the command. Defaults to 30.
                          format: int32
                          maximum: 86400
                          minimum: 0
                          type: integer
                      required:
                      - command
                      - name
                      - podSelector
                      type: object
                      x-kubernetes-validations:
                      - message: timeoutSeconds must be positive
                        rule: '!has(self.timeoutSeconds) || self.timeoutSeconds > 0'
                    maxItems: 20
                    type: array
                type: object
              locationRef:
                description: 'The BackupLocation in this namespace that stores the backups. Defaults to the operator''s default location.'
                properties:
                  name:
                    type: string
                type: object
              retention:
                description: The number of most recent verified runs to keep. Without retention, retentionDays and gfs, all runs are kept.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              retentionDays:
                description: The number of days for which every run is kept. Older runs expire unless retention or gfs keeps them. The newest verified run never expires.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              schedule:
                description: 'The schedule in cron format, such as "0 3 * * *". If omitted, create BackupRuns manually.'
                type: string
              scrubPeriodDays:
                description: The number of days within which all stored volume data is read again to detect corruption, an equal share each day. Defaults to 30. Zero disables this.
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              snapshots:
                description: The classes and timeouts of CSI volume snapshots.
                properties:
                  classNames:
                    description: The VolumeSnapshotClasses to use, one for each CSI driver. Other drivers use their default class.
                    items:
                      pattern: '\S'
                      type: string
                    maxItems: 20
                    type: array
                  cloneTimeoutSeconds:
                    default: 1800
                    description: How long SnapshotCopy waits until the clone of a snapshot is mounted.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  creationTimeoutSeconds:
                    default: 600
                    description: How long to wait until a snapshot is taken. The post hooks run only after that.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  readyTimeoutSeconds:
                    default: 14400
                    description: How long to wait until a snapshot that was taken is ready to use.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                type: object
              source:
                description: The namespace whose objects and volumes to back up. Shorthand for an entry in sources with that namespace.
                type: string
              sources:
                description: 'What to back up: namespaces, selected objects, the whole cluster, volumes or the output of commands.'
                items:
                  properties:
                    cluster:
                      description: If true, backs up all namespaces and all cluster-scoped objects.
                      type: boolean
                    command:
                      description: Backs up the output of a command that runs in a container, such as a database dump.
                      properties:
                        claimNames:
                          description: The PersistentVolumeClaims in its namespace whose data the dump covers, or none. Their files are not backed up, unless a volume source names them, and are never restored together with the dump. Defaults to the PVC of the selected pods. Required if those have several.
                          items:
                            pattern: '\S'
                            type: string
                          maxItems: 64
                          type: array
                        container:
                          description: The container in the selected pod. Defaults to the one that kubectl exec uses.
                          type: string
                        dump:
                          description: 'The command that writes the data to standard output, such as [pg_dump, -Fc, shop].'
                          items:
                            type: string
                          minItems: 1
                          type: array
                        env:
                          description: Environment variables for the container of the temporary pod.
                          items:
                            properties:
                              name:
                                type: string
                              value:
                                type: string
                              valueFrom:
                                properties:
                                  configMapKeyRef:
                                    properties:
                                      key:
                                        type: string
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    type: object
                                  fieldRef:
                                    properties:
                                      apiVersion:
                                        type: string
                                      fieldPath:
                                        type: string
                                    type: object
                                  fileKeyRef:
                                    properties:
                                      key:
                                        type: string
                                      optional:
                                        type: boolean
                                      path:
                                        type: string
                                      volumeName:
                                        type: string
                                    type: object
                                  resourceFieldRef:
                                    properties:
                                      containerName:
                                        type: string
                                      divisor:
                                        anyOf:
                                        - type: integer
                                        - type: string
                                        pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                                        x-kubernetes-int-or-string: true
                                      resource:
                                        type: string
                                    type: object
                                  secretKeyRef:
                                    properties:
                                      key:
                                        type: string
                                      name:
                                        type: string
                                      optional:
                                        type: boolean
                                    type: object
                                type: object
                            type: object
                          type: array
                        image:
                          description: The image of a temporary pod that is created to run the commands. Mutually exclusive with podSelector.
                          type: string
                        name:
                          allOf:
                          - pattern: '^[^/]+$'
                          description: The name under which the output is stored in the backup. Must not contain a slash.
                          pattern: '\S'
                          type: string
                        namespace:
                          description: 'The namespace of the pod. Defaults to the Backup''s namespace.'
                          type: string
                        podSelector:
                          description: Selects an existing pod to run the commands in. The first ready pod is used. Mutually exclusive with image.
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
                        prerequisites:
                          description: 'What the database needs in order to start, such as its operator: deployments.apps/operators/postgres, namespaces/operators for everything in that namespace, or none. A restore starts nothing else before all dumps are in.'
                          items:
                            pattern: '\S'
                            type: string
                          maxItems: 64
                          type: array
                        repeatable:
                          description: If true, an interrupted restore command runs again without an approval. Set it only if the command replaces what it finds, even while its interrupted run is still going on.
                          type: boolean
                        restore:
                          description: 'The command that reads the data from standard input during a restore, such as [pg_restore, -d, shop].'
                          items:
                            type: string
                          type: array
                      required:
                      - dump
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: specify exactly one of podSelector and image
                        rule: 'has(self.podSelector) != has(self.image)'
                      - message: claimNames requires restore
                        rule: '!has(self.claimNames) || size(self.claimNames) == 0 || has(self.restore)'
                    excludedNamespaces:
                      description: The namespaces to exclude, in the same format as namespaces.
                      items:
                        pattern: '\S'
                        type: string
                      maxItems: 100
                      type: array
                    excludedResources:
                      description: The resources to exclude, in the same format as resources. The name volumes excludes the data of PersistentVolumeClaims, and keeps their objects.
                      items:
                        pattern: '\S'
                        type: string
                      type: array
                    namespaceSelector:
                      description: Selects namespaces by their labels. If namespaces is also set, a namespace must match both.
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
                    namespaces:
                      description: 'The namespaces to back up, including the Namespace objects: names, or patterns with * and ?, such as team-*. Defaults to the Backup''s namespace, unless cluster or namespaceSelector is set.'
                      items:
                        pattern: '\S'
                        type: string
                      type: array
                    resources:
                      description: 'The resources to back up, such as deployments.apps, secrets or *.example.com. Defaults to all except those that a cluster regenerates: Events, Leases, Nodes, Service endpoints, certificate signing requests and BackupRuns.'
                      items:
                        pattern: '\S'
                        type: string
                      type: array
                    selector:
                      description: A label selector that restricts the objects to back up.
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
                    volume:
                      description: Backs up a PersistentVolumeClaim, as a volume snapshot or by copying its files.
                      properties:
                        claimName:
                          description: The name of the PersistentVolumeClaim.
                          pattern: '\S'
                          type: string
                        cloneStorageClassName:
                          description: The StorageClass of the temporary PersistentVolumeClaim that SnapshotCopy reads. Its reclaim policy must be Delete. Defaults to the class of the original.
                          type: string
                        excludedPaths:
                          description: 'Files and directories to omit when files are copied, relative to the root of the volume, such as cache or logs/*.gz. The wildcards * and ? do not match a slash.'
                          items:
                            maxLength: 256
                            pattern: '^(?:(\*|\.\*|\*\.\*|[.*]*[^./*\[\\\x00-\x1f][^/\[\\\x00-\x1f]*)(/(\*|\.\*|\*\.\*|[.*]*[^./*\[\\\x00-\x1f][^/\[\\\x00-\x1f]*))*)$'
                            type: string
                          maxItems: 64
                          type: array
                        image:
                          description: 'The image of the data mover pod, which reads and writes the files. It must provide sh, sleep and tar, and restic 0.18 or later for incremental backups. Defaults to the operator''s data mover image, or to BusyBox if none is configured.'
                          type: string
                        method:
                          description: How to back up the data. SnapshotCopy copies the files of a temporary snapshot to the location, Snapshot keeps a snapshot in the storage system, and Files copies the files of the volume itself. A volume without a VolumeSnapshotClass always uses Files. Defaults to SnapshotCopy, or to Files if the volume cannot be cloned.
                          enum:
                          - Files
                          - Snapshot
                          - SnapshotCopy
                          type: string
                        namespace:
                          description: 'The namespace of the PersistentVolumeClaim. Defaults to the Backup''s namespace.'
                          type: string
                        runAsWorkloadUser:
                          description: If true, the data mover reads and restores the files as the user of the pod that mounts the volume instead of as root, as NFS with root_squash requires.
                          type: boolean
                      required:
                      - claimName
                      type: object
                    volumes:
                      description: How to back up the data of the PersistentVolumeClaims in these namespaces. If omitted, the data of each PersistentVolumeClaim that the source selects is backed up with the defaults, unless excludedResources has volumes. Those with the annotation davit.io/exclude-volume-data set to true are always left out.
                      properties:
                        cloneStorageClassName:
                          description: The StorageClass of the temporary PersistentVolumeClaim that SnapshotCopy reads. Its reclaim policy must be Delete. Defaults to the class of the original.
                          type: string
                        excludedPaths:
                          description: 'Files and directories to omit when files are copied, relative to the root of the volume, such as cache or logs/*.gz. The wildcards * and ? do not match a slash.'
                          items:
                            maxLength: 256
                            pattern: '^(?:(\*|\.\*|\*\.\*|[.*]*[^./*\[\\\x00-\x1f][^/\[\\\x00-\x1f]*)(/(\*|\.\*|\*\.\*|[.*]*[^./*\[\\\x00-\x1f][^/\[\\\x00-\x1f]*))*)$'
                            type: string
                          maxItems: 64
                          type: array
                        image:
                          description: 'The image of the data mover pod, which reads and writes the files. It must provide sh, sleep and tar, and restic 0.18 or later for incremental backups. Defaults to the operator''s data mover image, or to BusyBox if none is configured.'
                          type: string
                        method:
                          description: How to back up the data. SnapshotCopy copies the files of a temporary snapshot to the location, Snapshot keeps a snapshot in the storage system, and Files copies the files of the volume itself. A volume without a VolumeSnapshotClass always uses Files. Defaults to SnapshotCopy, or to Files if the volume cannot be cloned.
                          enum:
                          - Files
                          - Snapshot
                          - SnapshotCopy
                          type: string
                        runAsWorkloadUser:
                          description: If true, the data mover reads and restores the files as the user of the pod that mounts the volume instead of as root, as NFS with root_squash requires.
                          type: boolean
                        selector:
                          description: 'A label selector that restricts the PersistentVolumeClaims whose data is backed up, in addition to the source''s selector.'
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
                      type: object
                  type: object
                  x-kubernetes-validations:
                  - message: 'must select either objects, a volume or a command: use a separate list item for each'
                    rule: '!(has(self.volume) && has(self.command)) && (!has(self.volume) && !has(self.command) || !has(self.namespaces) && !(has(self.cluster) && self.cluster))'
                  - message: 'volumes, namespaceSelector and excludedNamespaces cannot be combined with volume or command: use a separate list item'
                    rule: '!has(self.volume) && !has(self.command) || !has(self.volumes) && !has(self.namespaceSelector) && !has(self.excludedNamespaces)'
                  - message: cluster and namespaceSelector are mutually exclusive
                    rule: '!has(self.cluster) || !self.cluster || !has(self.namespaceSelector)'
                maxItems: 100
                minItems: 1
                type: array
              startingDeadlineSeconds:
                description: The deadline in seconds for starting a run after its scheduled time. A later run counts as missed. Defaults to no deadline.
                format: int64
                minimum: 0
                type: integer
              suspend:
                default: false
                description: If true, no scheduled runs are started.
                type: boolean
              takeover:
                description: Extends retention to runs that other clusters wrote to the location. By default, those runs are never deleted.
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
            type: object
            x-kubernetes-validations:
            - message: specify what to back up in source or sources
              rule: 'has(self.source) || has(self.sources)'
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
              drill:
                description: The results of the drills.
                properties:
                  enabledTime:
                    description: The time drills were enabled and the Backup had a run to restore.
                    format: date-time
                    type: string
                  lastScheduleTime:
                    description: The last time a drill was due.
                    format: date-time
                    type: string
                  lastSuccessRun:
                    description: The run that it restored.
                    type: string
                  lastSuccessSeconds:
                    description: How long that drill took, including its checks.
                    format: int64
                    type: integer
                  lastSuccessTime:
                    description: The time the last successful drill finished.
                    format: date-time
                    type: string
                type: object
              lastScheduleTime:
                description: The last time a run was due.
                format: date-time
                type: string
              lastVerifiedTime:
                description: The start time of the latest verified run in the location. For a Git location, where runs are not verified, that of the latest run.
                format: date-time
                type: string
              missedRuns:
                description: The number of scheduled runs that did not start in time.
                format: int64
                type: integer
              nextScheduleTime:
                description: The next time a run is due.
                format: date-time
                type: string
              observedGeneration:
                description: The metadata.generation that this status reflects.
                format: int64
                type: integer
              runs:
                description: The number of verified BackupRuns.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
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
              volumes:
                description: The newest intact backup of each PersistentVolumeClaim, for the 100 that most need attention.
                items:
                  properties:
                    lastVerifiedTime:
                      description: The start time of the newest run that has its data intact. Unset if there is none.
                      format: date-time
                      type: string
                    name:
                      description: The namespace and name of the PersistentVolumeClaim.
                      type: string
                    warning:
                      description: Set for a week after it was replaced or has collapsed in size.
                      type: string
                  type: object
                type: array
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
