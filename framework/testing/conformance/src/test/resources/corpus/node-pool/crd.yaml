apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nodepools.nodes.corpus.example
spec:
  group: nodes.corpus.example
  scope: Cluster
  names:
    kind: NodePool
    plural: nodepools
    categories:
    - nodes
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            type: object
            properties:
              limits:
                type: object
                additionalProperties:
                  x-kubernetes-int-or-string: true
                  anyOf:
                  - type: integer
                  - type: string
                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
              weight:
                type: integer
                format: int32
                minimum: 1
                maximum: 100
              disruption:
                type: object
                properties:
                  consolidateAfter:
                    type: string
                    pattern: ^(([0-9]+(s|m|h))+|Never)$
                  consolidationPolicy:
                    type: string
                    enum:
                    - WhenEmpty
                    - WhenEmptyOrUnderutilized
                    default: WhenEmptyOrUnderutilized
                  budgets:
                    type: array
                    items:
                      type: object
                      properties:
                        nodes:
                          type: string
                          pattern: ^((100|[0-9]{1,2})%|[0-9]+)$
                          default: 10%
                        schedule:
                          type: string
                          pattern: ^(@(annually|yearly|monthly|weekly|daily|midnight|hourly))|((.+)\s(.+)\s(.+)\s(.+)\s(.+))$
                        duration:
                          type: string
                          pattern: ^((([0-9]+(h|m))|([0-9]+h[0-9]+m))(0s)?)$
                        reasons:
                          type: array
                          items:
                            type: string
                            enum:
                            - Underutilized
                            - Empty
                            - Drifted
                          maxItems: 50
                      required:
                      - nodes
                    maxItems: 50
                    default:
                    - nodes: 10%
                    x-kubernetes-validations:
                    - rule: self.all(x, has(x.schedule) == has(x.duration))
                      message: '''schedule'' must be set with ''duration'''
                required:
                - consolidateAfter
                default:
                  consolidateAfter: 0s
              template:
                type: object
                properties:
                  metadata:
                    type: object
                    properties:
                      labels:
                        type: object
                        additionalProperties:
                          type: string
                          maxLength: 63
                          pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                        maxProperties: 100
                        x-kubernetes-validations:
                        - rule: self.all(x, x in ['nodes.corpus.example/zone'] || !x.find('^([^/]+)').endsWith('nodes.corpus.example'))
                          message: label domain is ours
                        - rule: self.all(x, x != 'kubernetes.io/hostname')
                          message: label "kubernetes.io/hostname" is restricted
                      annotations:
                        type: object
                        additionalProperties:
                          type: string
                  spec:
                    type: object
                    properties:
                      nodeClassRef:
                        type: object
                        properties:
                          group:
                            type: string
                            pattern: ^[^/]*$
                            x-kubernetes-validations:
                            - rule: self != ''
                              message: group may not be empty
                          kind:
                            type: string
                            x-kubernetes-validations:
                            - rule: self != ''
                              message: kind may not be empty
                          name:
                            type: string
                            x-kubernetes-validations:
                            - rule: self != ''
                              message: name may not be empty
                        required:
                        - group
                        - kind
                        - name
                        x-kubernetes-validations:
                        - rule: self.group == oldSelf.group
                          message: nodeClassRef.group is immutable
                        - rule: self.kind == oldSelf.kind
                          message: nodeClassRef.kind is immutable
                      expireAfter:
                        type: string
                        pattern: ^(([0-9]+(s|m|h))+|Never)$
                        default: 720h
                      startupTaints:
                        type: array
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                              minLength: 1
                              pattern: ^([a-zA-Z0-9-_.]+/)?[a-zA-Z0-9-_.]+$
                            value:
                              type: string
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                          required:
                          - effect
                          - key
                      requirements:
                        type: array
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                              maxLength: 316
                              pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*(\/))?([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]$
                              x-kubernetes-validations:
                              - rule: self != 'nodes.corpus.example/nodepool'
                                message: that label is restricted
                            operator:
                              type: string
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              - Gt
                              - Lt
                            minValues:
                              type: integer
                              minimum: 1
                              maximum: 50
                            values:
                              type: array
                              items:
                                type: string
                                maxLength: 63
                              maxItems: 50
                          required:
                          - key
                          - operator
                        maxItems: 100
                        x-kubernetes-validations:
                        - rule: 'self.all(x, x.operator == ''In'' ? x.values.size() != 0 : true)'
                          message: requirements with operator 'In' must have a value defined
                        - rule: 'self.all(x, (x.operator == ''Gt'' || x.operator == ''Lt'') ? (x.values.size() == 1 && int(x.values[0]) >= 0)
                            : true)'
                          message: operators 'Gt' and 'Lt' want a single integer that is not negative
                        - rule: 'self.all(x, (x.operator == ''In'' && has(x.minValues)) ? x.values.size() >= x.minValues : true)'
                          message: minValues is more than there are values
                      terminationGracePeriod:
                        type: string
                        pattern: ^([0-9]+(s|m|h))+$
                    required:
                    - nodeClassRef
                    - requirements
                required:
                - spec
              replicas:
                type: integer
                format: int64
                minimum: 0
            required:
            - template
            x-kubernetes-validations:
            - rule: has(self.replicas) == has(oldSelf.replicas)
              message: cannot turn static into dynamic or back
            - rule: '!has(self.replicas) || !has(self.weight)'
              message: '''weight'' is not for static pools'
          status:
            type: object
            properties:
              conditions:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                      maxLength: 316
                      pattern: ^[A-Za-z][A-Za-z0-9_./-]*$
                    status:
                      type: string
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                    reason:
                      type: string
                      minLength: 1
                      maxLength: 1024
                    message:
                      type: string
                      maxLength: 32768
                    lastTransitionTime:
                      type: string
                      format: date-time
                    observedGeneration:
                      type: integer
                      format: int64
                      minimum: 0
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              nodes:
                type: integer
                format: int64
                default: 0
              resources:
                type: object
                additionalProperties:
                  x-kubernetes-int-or-string: true
                  anyOf:
                  - type: integer
                  - type: string
                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
              nodeClassObservedGeneration:
                type: integer
                format: int64
        required:
        - spec
    subresources:
      status: {}
      scale:
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.nodes
    additionalPrinterColumns:
    - name: NodeClass
      type: string
      jsonPath: .spec.template.spec.nodeClassRef.name
    - name: Nodes
      type: string
      jsonPath: .status.nodes
    - name: Weight
      type: integer
      jsonPath: .spec.weight
      priority: 1
    - name: CPU
      type: string
      jsonPath: .status.resources.cpu
      priority: 1
