apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusterqueues.queue.corpus.example
spec:
  group: queue.corpus.example
  scope: Cluster
  names:
    kind: ClusterQueue
    plural: clusterqueues
    shortNames:
    - cq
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
              cohort:
                type: string
                maxLength: 253
                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
              queueingStrategy:
                type: string
                enum:
                - StrictFIFO
                - BestEffortFIFO
                default: BestEffortFIFO
              namespaceSelector:
                type: object
                properties:
                  matchLabels:
                    type: object
                    additionalProperties:
                      type: string
                  matchExpressions:
                    type: array
                    items:
                      type: object
                      properties:
                        key:
                          type: string
                        operator:
                          type: string
                        values:
                          type: array
                          items:
                            type: string
                          x-kubernetes-list-type: atomic
                      required:
                      - key
                      - operator
                    x-kubernetes-list-type: atomic
                x-kubernetes-map-type: atomic
                nullable: true
              flavorFungibility:
                type: object
                properties:
                  whenCanBorrow:
                    type: string
                    enum:
                    - Borrow
                    - TryNextFlavor
                    default: Borrow
                  whenCanPreempt:
                    type: string
                    enum:
                    - Preempt
                    - TryNextFlavor
                    default: TryNextFlavor
                default: {}
              preemption:
                type: object
                properties:
                  reclaimWithinCohort:
                    type: string
                    enum:
                    - Never
                    - LowerPriority
                    - Any
                    default: Never
                  withinClusterQueue:
                    type: string
                    enum:
                    - Never
                    - LowerPriority
                    - LowerOrNewerEqualPriority
                    default: Never
                  borrowWithinCohort:
                    type: object
                    properties:
                      policy:
                        type: string
                        enum:
                        - Never
                        - LowerPriority
                        default: Never
                      maxPriorityThreshold:
                        type: integer
                        format: int32
                default: {}
                x-kubernetes-validations:
                - rule: '!(self.reclaimWithinCohort == ''Never'' && has(self.borrowWithinCohort) && self.borrowWithinCohort.policy != ''Never'')'
                  message: reclaimWithinCohort=Never and borrowWithinCohort.policy!=Never
              resourceGroups:
                type: array
                items:
                  type: object
                  properties:
                    coveredResources:
                      type: array
                      items:
                        type: string
                        maxLength: 63
                      minItems: 1
                      maxItems: 4
                    flavors:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 253
                          resources:
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  maxLength: 63
                                nominalQuota:
                                  x-kubernetes-int-or-string: true
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  maxLength: 20
                                borrowingLimit:
                                  x-kubernetes-int-or-string: true
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  maxLength: 20
                                lendingLimit:
                                  x-kubernetes-int-or-string: true
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  maxLength: 20
                              required:
                              - name
                              - nominalQuota
                              x-kubernetes-validations:
                              - rule: '!has(self.lendingLimit) || quantity(string(self.lendingLimit)).compareTo(quantity(string(self.nominalQuota)))
                                  <= 0'
                                message: lendingLimit must be at most nominalQuota
                                fieldPath: .lendingLimit
                            x-kubernetes-list-type: map
                            x-kubernetes-list-map-keys:
                            - name
                            minItems: 1
                            maxItems: 4
                        required:
                        - name
                        - resources
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - name
                      minItems: 1
                      maxItems: 4
                  required:
                  - coveredResources
                  - flavors
                  x-kubernetes-validations:
                  - rule: self.flavors.all(x, size(x.resources) == size(self.coveredResources))
                    message: flavors must have as many resources as coveredResources
                maxItems: 4
                x-kubernetes-list-type: atomic
              stopPolicy:
                type: string
                enum:
                - None
                - Hold
                - HoldAndDrain
                default: None
              fairSharing:
                type: object
                properties:
                  weight:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                    default: 1
              admissionChecks:
                type: array
                items:
                  type: string
            x-kubernetes-validations:
            - rule: '!has(self.cohort) && has(self.resourceGroups) ? self.resourceGroups.all(rg, rg.flavors.all(f, f.resources.all(r, !has(r.borrowingLimit))))
                : true'
              message: borrowingLimit must be nil when cohort is empty
          status:
            type: object
            properties:
              pendingWorkloads:
                type: integer
                format: int32
              flavorsUsage:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    resources:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                          total:
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        required:
                        - name
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - name
                  required:
                  - name
                  - resources
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
    subresources:
      status: {}
