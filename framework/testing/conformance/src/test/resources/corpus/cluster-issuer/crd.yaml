apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusterissuers.pki2.corpus.example
spec:
  group: pki2.corpus.example
  scope: Cluster
  names:
    kind: ClusterIssuer
    plural: clusterissuers
    categories:
    - pki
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
              acme:
                type: object
                properties:
                  server:
                    type: string
                    format: uri
                    pattern: ^https://
                    maxLength: 512
                  email:
                    type: string
                    format: email
                  profile:
                    type: string
                    maxLength: 64
                  skipTLSVerify:
                    type: boolean
                  privateKeySecretRef:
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
                  preferredChain:
                    type: string
                    maxLength: 64
                  externalAccountBinding:
                    type: object
                    properties:
                      keyID:
                        type: string
                      keySecretRef:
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
                      keyAlgorithm:
                        type: string
                        enum:
                        - HS256
                        - HS384
                        - HS512
                    required:
                    - keyID
                    - keySecretRef
                  solvers:
                    type: array
                    items:
                      type: object
                      properties:
                        selector:
                          type: object
                          properties:
                            matchLabels:
                              type: object
                              additionalProperties:
                                type: string
                            dnsZones:
                              type: array
                              items:
                                type: string
                        http01:
                          type: object
                          properties:
                            ingress:
                              type: object
                              properties:
                                className:
                                  type: string
                                serviceType:
                                  type: string
                                  enum:
                                  - NodePort
                                  - ClusterIP
                        dns01:
                          type: object
                          properties:
                            webhook:
                              type: object
                              properties:
                                groupName:
                                  type: string
                                solverName:
                                  type: string
                                config:
                                  x-kubernetes-preserve-unknown-fields: true
                              required:
                              - groupName
                              - solverName
                            cnameStrategy:
                              type: string
                              enum:
                              - None
                              - Follow
                      x-kubernetes-validations:
                      - rule: has(self.http01) != has(self.dns01)
                        message: either http01 or dns01
                    maxItems: 16
                required:
                - server
                - privateKeySecretRef
              ca:
                type: object
                properties:
                  secretName:
                    type: string
                    minLength: 1
                  crlDistributionPoints:
                    type: array
                    items:
                      type: string
                      format: uri
                required:
                - secretName
              selfSigned:
                type: object
                properties:
                  crlDistributionPoints:
                    type: array
                    items:
                      type: string
              vault:
                type: object
                properties:
                  server:
                    type: string
                  path:
                    type: string
                  caBundle:
                    type: string
                    format: byte
                  auth:
                    type: object
                    properties:
                      tokenSecretRef:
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
                      kubernetes:
                        type: object
                        properties:
                          role:
                            type: string
                          mountPath:
                            type: string
                        required:
                        - role
                      appRole:
                        type: object
                        properties:
                          path:
                            type: string
                          roleId:
                            type: string
                        required:
                        - path
                        - roleId
                    minProperties: 1
                    maxProperties: 1
                required:
                - server
                - path
                - auth
            oneOf:
            - required:
              - acme
            - required:
              - ca
            - required:
              - selfSigned
            - required:
              - vault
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
              acme:
                type: object
                properties:
                  uri:
                    type: string
                  lastRegisteredEmail:
                    type: string
        required:
        - spec
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].status
    - name: Status
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].message
      priority: 1
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
