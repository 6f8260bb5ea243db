# Made from classes by Davit: change those.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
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
    - description: What happens now, or how the cluster is.
      jsonPath: .status.state
      name: State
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
              defragmentAbove:
                anyOf:
                - type: integer
                - type: string
                description: Members are defragmented when that gives back so much, one after the other and the leader last. The default is 100Mi.
                pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'
                x-kubernetes-int-or-string: true
              endNoSpace:
                default: true
                description: 'Ends a NOSPACE alarm: compacts, defragments all members, and disarms it. The history of keys until then is gone.'
                type: boolean
              etcd:
                description: 'Name all members here: each is looked after for itself.'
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
            required:
            - etcd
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
              lastDefragmentTime:
                description: When a member was defragmented last.
                format: date-time
                type: string
              members:
                description: Members as they were last.
                items:
                  properties:
                    endpoint:
                      type: string
                    leader:
                      description: Whether it leads the others.
                      type: boolean
                    reclaimableMiB:
                      description: How much of it defragmentation would give back, in MiB.
                      format: int64
                      type: integer
                    sizeMiB:
                      description: The size of its database, in MiB.
                      format: int64
                      type: integer
                    version:
                      description: Of etcd, such as 3.6.5.
                      type: string
                  type: object
                type: array
              observedGeneration:
                format: int64
                type: integer
              state:
                description: What happens now, or how the cluster is.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
