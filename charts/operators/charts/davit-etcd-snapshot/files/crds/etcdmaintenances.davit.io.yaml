apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: 'Prune=false,Delete=false,ServerSideApply=true'
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: etcdmaintenances.davit.io
spec:
  group: davit.io
  names:
    kind: EtcdMaintenance
    plural: etcdmaintenances
    singular: etcdmaintenance
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: '.status.conditions[?(@.type=="Ready")].status'
      name: Ready
      type: string
    - description: A human-readable description of the current step or the state of the etcd cluster.
      jsonPath: .status.state
      name: State
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: Defragments the members of an etcd cluster and recovers from NOSPACE alarms.
        properties:
          spec:
            description: The desired state.
            properties:
              defragmentAbove:
                anyOf:
                - type: integer
                - type: string
                description: The reclaimable space above which a member is defragmented. Members are defragmented one at a time, the leader last. Defaults to 100Mi.
                pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                x-kubernetes-int-or-string: true
              endNoSpace:
                default: true
                description: If true, recovers from a NOSPACE alarm by compacting, defragmenting all members and disarming the alarm. Compaction discards the history of all keys.
                type: boolean
              etcd:
                description: The etcd cluster to maintain. List the endpoints of all members, because each is defragmented individually.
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
            required:
            - etcd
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
              lastDefragmentTime:
                description: The last time a member was defragmented.
                format: date-time
                type: string
              members:
                description: The last observed state of each member.
                items:
                  properties:
                    endpoint:
                      description: The client URL of the member.
                      type: string
                    leader:
                      description: Whether the member is the leader.
                      type: boolean
                    reclaimableMiB:
                      description: The space that defragmentation would reclaim, in MiB.
                      format: int64
                      type: integer
                    sizeMiB:
                      description: 'The size of the member''s database, in MiB.'
                      format: int64
                      type: integer
                    version:
                      description: The etcd version of the member, such as 3.6.5.
                      type: string
                  type: object
                type: array
              observedGeneration:
                description: The metadata.generation that this status reflects.
                format: int64
                type: integer
              state:
                description: A human-readable description of the current step or the state of the etcd cluster.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
