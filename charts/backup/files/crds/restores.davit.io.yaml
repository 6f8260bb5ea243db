apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: 'Prune=false,Delete=false,ServerSideApply=true'
    kustomize.toolkit.fluxcd.io/prune: disabled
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
    - description: The name of the Backup to restore from, or namespace/name for a Backup of another namespace. The Backup object does not have to exist.
      jsonPath: .spec.backup
      name: BACKUP
      type: string
    - description: A human-readable description of the current step or the result.
      jsonPath: .status.progress
      name: Progress
      type: string
    - description: The estimated remaining time in human-readable form, such as 3m20s.
      jsonPath: .status.transfer.timeLeft
      name: Time Left
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: Restores a backup. A Restore runs once; to restore again, create one with another name.
        properties:
          spec:
            description: The desired state.
            properties:
              activeDeadlineSeconds:
                description: How long the restore may take, including retries, before it fails. Defaults to no deadline.
                format: int32
                maximum: 2147483647
                minimum: 1
                type: integer
              backup:
                description: The name of the Backup to restore from, or namespace/name for a Backup of another namespace. The Backup object does not have to exist.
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
                description: 'Overrides conflictPolicy per resource, such as deployments.apps. {volumes: Recreate} replaces the files of existing PVCs. {commands: Update} runs restore commands in pods that existed before the restore. A key such as volumes/shop/data selects one of them.'
                type: object
              conflictPolicy:
                default: Skip
                description: 'How to treat an existing object that differs from the backup: Skip leaves it, Update overwrites it, Recreate deletes and recreates it, and Fail aborts the restore before anything is changed. Namespaces, PVs, PVCs, CRDs, service accounts and RBAC objects are never deleted, and an existing PVC keeps its files.'
                enum:
                - Fail
                - Recreate
                - Skip
                - Update
                type: string
              drill:
                description: 'Adds a drill to a dry run: the volumes are restored into new PVCs in the mapped namespace, checked, and deleted.'
                properties:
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
                type: object
              dryRun:
                default: false
                description: If true, nothing is changed, and the status reports what would be changed.
                type: boolean
              excludedResources:
                description: The resources to exclude, in the same format as resources, or single objects and data in the format of objects, such as volumes/shop/cache.
                items:
                  pattern: '\S'
                  type: string
                type: array
              hooks:
                description: Commands that run in pods after the restore.
                properties:
                  post:
                    description: The hooks that run, in order, after the objects and data are restored. Each must name a namespace that is restored into. A command may run again if the operator restarts.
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
                    maxItems: 16
                    minItems: 1
                    type: array
                  waitForReady:
                    default: false
                    description: If true, hooks wait until a pod is ready, and not only until its container runs.
                    type: boolean
                  waitTimeoutSeconds:
                    default: 300
                    description: How long a hook waits for its next pod. After that, the hook has failed.
                    format: int32
                    maximum: 86400
                    minimum: 1
                    type: integer
                required:
                - post
                type: object
              imageRegistryMapping:
                additionalProperties:
                  type: string
                description: Maps image registries, or paths in them such as docker.io/bitnami, to those to use instead. The longest match applies. nginx stands for docker.io/library/nginx.
                type: object
              locationRef:
                description: 'The BackupLocation in this namespace that stores the backup. Defaults to the operator''s default location.'
                properties:
                  name:
                    type: string
                type: object
              namespaceMapping:
                additionalProperties:
                  type: string
                description: Maps namespaces in the backup to the namespaces to restore them into.
                type: object
              namespaces:
                description: The namespaces to restore, by their names in the backup. Defaults to everything in the backup.
                items:
                  pattern: '\S'
                  type: string
                type: array
              objects:
                description: The objects to restore, by resource, namespace and name in the backup, such as deployments.apps/shop/web. A PVC includes its files. Defaults to all.
                items:
                  pattern: '\S'
                  type: string
                type: array
              patches:
                description: Patches that are applied in order, after the StorageClass and image registry mappings and before the namespace mapping.
                items:
                  properties:
                    patch:
                      description: 'The patch, in YAML or JSON. It must not change an object''s apiVersion, kind, namespace, name or UID. A JSON patch skips the objects for which a test operation fails.'
                      pattern: '\S'
                      type: string
                    target:
                      description: Selects objects as they are in the backup. An object must match all the fields that are set. If the Restore has namespaces, Namespace objects never match.
                      properties:
                        annotationSelector:
                          description: A selector for annotations, in the format of labelSelector.
                          type: string
                        group:
                          description: The API group, such as apps.
                          type: string
                        kind:
                          description: The kind, such as Deployment.
                          type: string
                        labelSelector:
                          description: 'A label selector, such as app=web,tier!=cache.'
                          type: string
                        name:
                          description: A regular expression (RE2) that matches the entire name.
                          type: string
                        namespace:
                          description: A regular expression (RE2) that matches the entire namespace.
                          type: string
                        version:
                          description: The API version, such as v1.
                          type: string
                      type: object
                    type:
                      description: The type of the patch. Defaults to JSON for a list of operations, and otherwise to Strategic for built-in kinds and Merge for others.
                      enum:
                      - JSON
                      - Merge
                      - Strategic
                      type: string
                  required:
                  - patch
                  - target
                  type: object
                maxItems: 64
                type: array
              resources:
                description: 'The resources to restore, such as deployments.apps, secrets or *.example.com. Use volumes for volume data and commands for the output of commands. Defaults to all.'
                items:
                  pattern: '\S'
                  type: string
                type: array
              reusePersistentVolumes:
                description: 'The names of PersistentVolumes to restore although their disks may be lost or in use by another cluster, or * for all. They get the reclaim policy Retain. By default, their PVCs get new volumes.'
                items:
                  pattern: '\S'
                  type: string
                type: array
              run:
                description: 'The name of the BackupRun to restore. Defaults to the latest verified run that has the requested volumes. Required if it is unclear which cluster''s runs are meant.'
                type: string
              selector:
                description: A label selector that restricts the objects to restore.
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
              stages:
                description: Restores only a part of the stages, so that a later Restore can continue.
                properties:
                  coveredVolumes:
                    description: The volumes that hold a database, such as volumes/shop/data, if its pod has several and the source of its dump names none. The dump is restored instead of their files.
                    items:
                      pattern: '\S'
                      type: string
                    type: array
                  deferredData:
                    description: Volumes and dumps that a later Restore brings back, such as volumes/shop/data or commands/shop/orders. They are not restored, and the workloads that need them are held.
                    items:
                      pattern: '\S'
                      type: string
                    type: array
                  prerequisites:
                    description: What starts before the dumps, in addition to the prerequisites that their sources name and in the same format, such as deployments.apps/operators/postgres.
                    items:
                      pattern: '\S'
                      type: string
                    type: array
                  requireStoppedClients:
                    default: false
                    description: If true, a dump fails while a Deployment or StatefulSet in its namespace, other than a database or a prerequisite, has replicas.
                    type: boolean
                  stopAfter:
                    description: The last stage to carry out. Volumes restores the configuration and the volumes, and starts no pod. Databases also starts the pods that dumps are restored into, and their prerequisites, but restores no dump. Workloads leaves out only quotas, APIServices, admission policies and webhooks. Defaults to all stages.
                    enum:
                    - Databases
                    - Volumes
                    - Workloads
                    type: string
                type: object
              statusOf:
                description: The resources whose status is also restored, such as certificates.example.com.
                items:
                  pattern: '\S'
                  type: string
                type: array
              storageClassMapping:
                additionalProperties:
                  type: string
                description: Maps StorageClass names in the backup to those to use instead, in PVCs, PVs and volume claim templates.
                type: object
            required:
            - backup
            type: object
            x-kubernetes-validations:
            - message: hooks run after the last stage, and so cannot be combined with stages.stopAfter
              rule: '!has(self.hooks) || !has(self.stages) || !has(self.stages.stopAfter)'
            - message: a drill requires dryRun, one entry in namespaces and a namespaceMapping for it, and allows no hooks, selector, resources, objects or patches
              rule: '!has(self.drill) || self.dryRun && !has(self.hooks) && has(self.namespaces) && size(self.namespaces) == 1 && has(self.namespaceMapping) && !has(self.selector) && !has(self.resources) && !has(self.objects) && !has(self.patches)'
          status:
            default:
              observedGeneration: -1
            description: The observed state, written by the operator.
            properties:
              changes:
                description: The first 100 changes and failures. For a dry run, the changes that would be made.
                items:
                  properties:
                    action:
                      description: 'The outcome: Created, Updated, Recreated, Restored, Skipped, Failed, or Held for an object that must wait for a volume or a dump.'
                      type: string
                    detail:
                      description: The fields that differ, or the reason for the outcome.
                      type: string
                    fields:
                      description: The first 20 fields that storageClassMapping, imageRegistryMapping and patches changed, with their new and old values. The values of Secrets are omitted.
                      items:
                        type: string
                      type: array
                    object:
                      description: The resource, namespace and name of the object, such as deployments.apps/shop/web.
                      type: string
                  type: object
                type: array
              completionTime:
                description: The time the restore finished. A finished Restore does not run again.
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
              created:
                description: The number of objects created.
                format: int64
                type: integer
              failed:
                description: The number of objects that could not be restored, or are held.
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
              hooks:
                description: The result of each hook. Set once the objects and data have been restored.
                items:
                  properties:
                    failedPods:
                      description: The pods in which the command failed or timed out.
                      items:
                        type: string
                      type: array
                    message:
                      description: The first failure, or the reason the hook was skipped.
                      type: string
                    name:
                      description: The name of the hook.
                      type: string
                    phase:
                      description: Succeeded only if the command succeeded in every selected pod.
                      enum:
                      - Failed
                      - Pending
                      - Running
                      - Skipped
                      - Succeeded
                      type: string
                    succeededPods:
                      description: The pods in which the command succeeded.
                      items:
                        type: string
                      type: array
                  type: object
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
              run:
                description: The name of the BackupRun being restored.
                type: string
              skipped:
                description: The number of objects skipped because they already existed or are never restored.
                format: int64
                type: integer
              total:
                description: The number of objects to restore.
                format: int64
                type: integer
              transfer:
                description: The progress of volume files and command output, or of the objects if the restore has no such data. After an operator restart, it covers only the remaining data.
                properties:
                  bytesDone:
                    description: The number of bytes transferred so far, before deduplication and compression.
                    format: int64
                    type: integer
                  estimatedCompletionTime:
                    description: The estimated time at which the transfer ends. Unset if there is no estimate.
                    format: date-time
                    type: string
                  timeLeft:
                    description: The estimated remaining time in human-readable form, such as 3m20s.
                    type: string
                  totalBytes:
                    description: The expected number of bytes. Unset if it is unknown or has been exceeded.
                    format: int64
                    type: integer
                type: object
              updated:
                description: The number of objects updated or recreated.
                format: int64
                type: integer
              warnings:
                description: The first 100 warnings, such as a changed node port, a pending PVC or a filter that matches nothing.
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
