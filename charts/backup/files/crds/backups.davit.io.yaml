apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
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
    - description: How many verified runs are kept, the newest ones. Without retention and gfs, all are.
      jsonPath: .spec.retention
      name: RETENTION
      priority: 0
      type: integer
    - description: 'When runs start, as a cron expression such as "0 3 * * *". Without it, they are started by hand.'
      jsonPath: .spec.schedule
      name: SCHEDULE
      priority: 0
      type: string
    - description: The namespace whose objects are backed up.
      jsonPath: .spec.source
      name: SOURCE
      priority: 0
      type: string
    - description: 'When the newest verified run was started. Files in Git have no test: there it is the newest run.'
      jsonPath: .status.lastVerifiedTime
      name: Last Verified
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
              concurrencyPolicy:
                default: Forbid
                description: 'When it is time while another run goes on: Allow starts the new one beside it, Forbid skips it, Replace ends the old one.'
                enum:
                - Allow
                - Forbid
                - Replace
                type: string
              gfs:
                description: Keeps one verified run for each of these periods, beside those that retention keeps.
                properties:
                  daily:
                    default: 0
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  monthly:
                    default: 0
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  weekly:
                    default: 0
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                  yearly:
                    default: 0
                    format: int32
                    maximum: 2147483647
                    minimum: 0
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: say for how many days, weeks, months or years one run is kept
                  rule: 'self.daily + self.weekly + self.monthly + self.yearly > 0'
              locationRef:
                description: 'The BackupLocation in this namespace that the copies go to. By default it is the operator''s own.'
                properties:
                  name:
                    type: string
                type: object
              retention:
                description: How many verified runs are kept, the newest ones. Without retention and gfs, all are.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              schedule:
                description: 'When runs start, as a cron expression such as "0 3 * * *". Without it, they are started by hand.'
                type: string
              source:
                description: The namespace whose objects are backed up.
                type: string
              sources:
                description: 'What is backed up, in the long form: namespaces, selected objects, the whole cluster, volumes, databases.'
                items:
                  properties:
                    cluster:
                      default: false
                      description: Backs up all namespaces and what is in none.
                      type: boolean
                    command:
                      description: What a command in a container writes, such as the dump of a database.
                      properties:
                        container:
                          description: The container in that pod. By default the first one.
                          type: string
                        dump:
                          description: 'Writes the data to its standard output, such as [pg_dump, -Fc, shop].'
                          items:
                            type: string
                          minItems: 1
                          type: array
                        env:
                          description: 'The environment of that pod''s container.'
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
                          description: The image of a pod that is started for the commands, and deleted after them.
                          type: string
                        name:
                          allOf:
                          - pattern: '^[^/]+$'
                          description: What it is called in the backup, without a slash.
                          pattern: '\S'
                          type: string
                        namespace:
                          description: 'By default the Backup''s own namespace.'
                          type: string
                        podSelector:
                          description: 'Finds the pod that the commands run in: the first one that is ready.'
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
                        restore:
                          description: 'Reads the data from its standard input, such as [pg_restore, -d, shop].'
                          items:
                            type: string
                          type: array
                      required:
                      - dump
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: 'say where it runs: in a pod that podSelector finds, or in one of its own with image'
                        rule: 'has(self.podSelector) != has(self.image)'
                    excludedResources:
                      description: All resources but these.
                      items:
                        pattern: '\S'
                        type: string
                      type: array
                    namespaces:
                      description: 'Namespaces whose objects are backed up, and the namespaces themselves. By default it is the Backup''s own, unless cluster is true.'
                      items:
                        pattern: '\S'
                        type: string
                      type: array
                    resources:
                      description: 'Only these resources, such as deployments.apps, secrets or *.example.com. By default it is all but those that a cluster makes anew: Events, Leases, Nodes, endpoints of Services, requests for certificates, and the runs of backups.'
                      items:
                        pattern: '\S'
                        type: string
                      type: array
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
                    volume:
                      description: The files or a snapshot of a PersistentVolumeClaim.
                      properties:
                        claimName:
                          description: 'The PersistentVolumeClaim''s name.'
                          pattern: '\S'
                          type: string
                        image:
                          default: 'docker.io/library/busybox:1.37'
                          description: 'The image of the pod that reads and writes the files. It needs sh, sleep and tar. The default value selects the operator''s data mover image, if one is configured.'
                          type: string
                        namespace:
                          description: 'By default the Backup''s own namespace.'
                          type: string
                      required:
                      - claimName
                      type: object
                  type: object
                  x-kubernetes-validations:
                  - message: 'is either objects, a volume or a command: begin each with a dash of its own'
                    rule: '!(has(self.volume) && has(self.command)) && (!has(self.volume) && !has(self.command) || !has(self.namespaces) && !self.cluster)'
                maxItems: 100
                minItems: 1
                type: array
              startingDeadlineSeconds:
                description: How late a run may start, in seconds. A run that is later counts as missed. There is no limit by default.
                format: int64
                minimum: 0
                type: integer
              suspend:
                default: false
                description: No runs are started while this is true.
                type: boolean
              takeover:
                description: Applies retention also to the runs of other clusters, which are kept otherwise.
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
            type: object
            x-kubernetes-validations:
            - message: 'say what to back up: a namespace in source, or anything in sources'
              rule: 'has(self.source) || has(self.sources)'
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
                description: When a run was due last.
                format: date-time
                type: string
              lastVerifiedTime:
                description: 'When the newest verified run was started. Files in Git have no test: there it is the newest run.'
                format: date-time
                type: string
              missedRuns:
                description: Runs that were due and did not start in time.
                format: int64
                type: integer
              nextScheduleTime:
                description: When the next run is due.
                format: date-time
                type: string
              observedGeneration:
                format: int64
                type: integer
              runs:
                description: BackupRuns that are verified.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
