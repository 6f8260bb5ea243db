apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: topics.messaging.corpus.example
spec:
  group: messaging.corpus.example
  scope: Namespaced
  names:
    kind: Topic
    plural: topics
    shortNames:
    - kt
    categories:
    - messaging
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
              topicName:
                type: string
                maxLength: 249
                pattern: ^[a-zA-Z0-9._-]*$
              partitions:
                type: integer
                minimum: 1
                maximum: 100000
                x-kubernetes-validations:
                - rule: self >= oldSelf
                  message: partitions only grow
              replicas:
                type: integer
                minimum: 1
                maximum: 32767
              config:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                maxProperties: 100
              listeners:
                type: array
                minItems: 1
                maxItems: 10
                items:
                  type: object
                  properties:
                    name:
                      type: string
                      maxLength: 11
                      pattern: ^[a-z0-9]{1,11}$
                    port:
                      type: integer
                      minimum: 9092
                    type:
                      type: string
                      enum:
                      - internal
                      - route
                      - loadbalancer
                      - nodeport
                    tls:
                      type: boolean
                      default: false
                    authentication:
                      type: object
                      properties:
                        type:
                          type: string
                          enum:
                          - tls
                          - scram-sha-512
                          - oauth
                        clientId:
                          type: string
                          maxLength: 64
                        secrets:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              key:
                                type: string
                              optional:
                                type: boolean
                            required:
                            - key
                            x-kubernetes-map-type: atomic
                      required:
                      - type
                      x-kubernetes-validations:
                      - rule: self.type == 'oauth' || !has(self.clientId)
                        message: clientId is for oauth
                    networkPolicyPeers:
                      type: array
                      items:
                        type: object
                        properties:
                          podSelector:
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
                  required:
                  - name
                  - port
                  - type
                x-kubernetes-validations:
                - rule: self.all(x, self.exists_one(y, x.name == y.name))
                  message: names repeat
                - rule: self.all(x, self.exists_one(y, x.port == y.port))
                  message: ports repeat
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
                    status:
                      type: string
                    lastTransitionTime:
                      type: string
                    reason:
                      type: string
                    message:
                      type: string
              observedGeneration:
                type: integer
              topicName:
                type: string
              replicasChange:
                type: object
                properties:
                  targetReplicas:
                    type: integer
                  state:
                    type: string
                    enum:
                    - pending
                    - ongoing
    subresources:
      status: {}
      scale:
        specReplicasPath: .spec.partitions
        statusReplicasPath: .status.observedGeneration
    additionalPrinterColumns:
    - name: Partitions
      type: integer
      jsonPath: .spec.partitions
    - name: Replication factor
      type: integer
      jsonPath: .spec.replicas
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].status
  - name: v1beta2
    served: true
    storage: false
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
              topicName:
                type: string
              partitions:
                type: integer
                minimum: 1
              replicas:
                type: integer
                minimum: 1
                maximum: 32767
              config:
                type: object
                x-kubernetes-preserve-unknown-fields: true
          status:
            type: object
            properties:
              observedGeneration:
                type: integer
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Partitions
      type: integer
      jsonPath: .spec.partitions
