apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: networkpolicies.cni.corpus.example
spec:
  group: cni.corpus.example
  scope: Namespaced
  names:
    kind: NetworkPolicy
    plural: networkpolicies
    singular: networkpolicy
    shortNames:
    - cnp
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
            anyOf:
            - properties:
                ingress: {}
              required:
              - ingress
            - properties:
                egress: {}
              required:
              - egress
            oneOf:
            - properties:
                endpointSelector: {}
              required:
              - endpointSelector
            - properties:
                nodeSelector: {}
              required:
              - nodeSelector
            properties:
              description:
                type: string
              endpointSelector:
                type: object
                properties:
                  matchLabels:
                    type: object
                    additionalProperties:
                      type: string
                      maxLength: 63
                      pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                  matchExpressions:
                    type: array
                    items:
                      type: object
                      properties:
                        key:
                          type: string
                        operator:
                          type: string
                          enum:
                          - In
                          - NotIn
                          - Exists
                          - DoesNotExist
                        values:
                          type: array
                          items:
                            type: string
                          x-kubernetes-list-type: atomic
                      required:
                      - key
                      - operator
              nodeSelector:
                type: object
                properties:
                  matchLabels:
                    type: object
                    additionalProperties:
                      type: string
                      maxLength: 63
                      pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                  matchExpressions:
                    type: array
                    items:
                      type: object
                      properties:
                        key:
                          type: string
                        operator:
                          type: string
                          enum:
                          - In
                          - NotIn
                          - Exists
                          - DoesNotExist
                        values:
                          type: array
                          items:
                            type: string
                          x-kubernetes-list-type: atomic
                      required:
                      - key
                      - operator
              ingress:
                type: array
                items:
                  type: object
                  properties:
                    fromEndpoints:
                      type: array
                      items:
                        type: object
                        properties:
                          matchLabels:
                            type: object
                            additionalProperties:
                              type: string
                              maxLength: 63
                              pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                          matchExpressions:
                            type: array
                            items:
                              type: object
                              properties:
                                key:
                                  type: string
                                operator:
                                  type: string
                                  enum:
                                  - In
                                  - NotIn
                                  - Exists
                                  - DoesNotExist
                                values:
                                  type: array
                                  items:
                                    type: string
                                  x-kubernetes-list-type: atomic
                              required:
                              - key
                              - operator
                    fromCIDR:
                      type: array
                      items:
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                        - rule: isCIDR(self)
                          message: must be a CIDR
                      maxItems: 50
                    fromCIDRSet:
                      type: array
                      items:
                        type: object
                        properties:
                          cidr:
                            type: string
                            maxLength: 64
                            x-kubernetes-validations:
                            - rule: isCIDR(self)
                              message: must be a CIDR
                          except:
                            type: array
                            items:
                              type: string
                              maxLength: 64
                              x-kubernetes-validations:
                              - rule: isCIDR(self)
                                message: must be a CIDR
                            maxItems: 16
                        required:
                        - cidr
                        x-kubernetes-validations:
                        - rule: '!has(self.except) || self.except.all(x, isCIDR(x) && cidr(self.cidr).containsCIDR(x))'
                          message: exceptions lie within the CIDR
                          fieldPath: .except
                      maxItems: 20
                    fromEntities:
                      type: array
                      items:
                        type: string
                        enum:
                        - all
                        - world
                        - cluster
                        - host
                    toPorts:
                      type: array
                      items:
                        type: object
                        properties:
                          ports:
                            type: array
                            items:
                              type: object
                              properties:
                                port:
                                  type: string
                                  maxLength: 16
                                  pattern: ^(6553[0-5]|655[0-2][0-9]|65[0-4][0-9]{2}|6[0-4][0-9]{3}|[1-5][0-9]{4}|[0-9]{1,4})|([a-zA-Z0-9]-?)*[a-zA-Z](-?[a-zA-Z0-9])*$
                                endPort:
                                  type: integer
                                  format: int32
                                  minimum: 0
                                  maximum: 65535
                                protocol:
                                  type: string
                                  enum:
                                  - TCP
                                  - UDP
                                  - SCTP
                                  - ICMP
                                  - ICMPv6
                                  - ANY
                              required:
                              - port
                            maxItems: 40
                          rules:
                            type: object
                            oneOf:
                            - properties:
                                http: {}
                              required:
                              - http
                            - properties:
                                kafka: {}
                              required:
                              - kafka
                            properties:
                              http:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    path:
                                      type: string
                                    method:
                                      type: string
                                    headers:
                                      type: array
                                      items:
                                        type: string
                              kafka:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    role:
                                      type: string
                                      enum:
                                      - produce
                                      - consume
                                    topic:
                                      type: string
                                      maxLength: 255
                    icmps:
                      type: array
                      items:
                        type: object
                        properties:
                          fields:
                            type: array
                            items:
                              type: object
                              properties:
                                family:
                                  type: string
                                  enum:
                                  - IPv4
                                  - IPv6
                                  default: IPv4
                                type:
                                  x-kubernetes-int-or-string: true
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^([0-9]{1,3}|EchoReply|EchoRequest)$
                              required:
                              - type
                            maxItems: 40
                maxItems: 10
              egress:
                type: array
                items:
                  type: object
                  properties:
                    toFQDNs:
                      type: array
                      items:
                        type: object
                        oneOf:
                        - properties:
                            matchName: {}
                          required:
                          - matchName
                        - properties:
                            matchPattern: {}
                          required:
                          - matchPattern
                        properties:
                          matchName:
                            type: string
                            maxLength: 255
                            pattern: ^([-a-zA-Z0-9_]+[.]?)+$
                          matchPattern:
                            type: string
                            maxLength: 255
                    toServices:
                      type: array
                      items:
                        type: object
                        properties:
                          k8sService:
                            type: object
                            properties:
                              serviceName:
                                type: string
                              namespace:
                                type: string
              enableDefaultDeny:
                type: object
                properties:
                  ingress:
                    type: boolean
                  egress:
                    type: boolean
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
          specs:
            type: array
            items:
              type: object
              anyOf:
              - properties:
                  ingress: {}
                required:
                - ingress
              - properties:
                  egress: {}
                required:
                - egress
              oneOf:
              - properties:
                  endpointSelector: {}
                required:
                - endpointSelector
              - properties:
                  nodeSelector: {}
                required:
                - nodeSelector
              properties:
                description:
                  type: string
                endpointSelector:
                  type: object
                  properties:
                    matchLabels:
                      type: object
                      additionalProperties:
                        type: string
                        maxLength: 63
                        pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                    matchExpressions:
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            type: string
                          operator:
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                          values:
                            type: array
                            items:
                              type: string
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                nodeSelector:
                  type: object
                  properties:
                    matchLabels:
                      type: object
                      additionalProperties:
                        type: string
                        maxLength: 63
                        pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                    matchExpressions:
                      type: array
                      items:
                        type: object
                        properties:
                          key:
                            type: string
                          operator:
                            type: string
                            enum:
                            - In
                            - NotIn
                            - Exists
                            - DoesNotExist
                          values:
                            type: array
                            items:
                              type: string
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                ingress:
                  type: array
                  items:
                    type: object
                    properties:
                      fromEndpoints:
                        type: array
                        items:
                          type: object
                          properties:
                            matchLabels:
                              type: object
                              additionalProperties:
                                type: string
                                maxLength: 63
                                pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                            matchExpressions:
                              type: array
                              items:
                                type: object
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                    enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                  values:
                                    type: array
                                    items:
                                      type: string
                                    x-kubernetes-list-type: atomic
                                required:
                                - key
                                - operator
                      fromCIDR:
                        type: array
                        items:
                          type: string
                          maxLength: 64
                          x-kubernetes-validations:
                          - rule: isCIDR(self)
                            message: must be a CIDR
                        maxItems: 50
                      fromCIDRSet:
                        type: array
                        items:
                          type: object
                          properties:
                            cidr:
                              type: string
                              maxLength: 64
                              x-kubernetes-validations:
                              - rule: isCIDR(self)
                                message: must be a CIDR
                            except:
                              type: array
                              items:
                                type: string
                                maxLength: 64
                                x-kubernetes-validations:
                                - rule: isCIDR(self)
                                  message: must be a CIDR
                              maxItems: 16
                          required:
                          - cidr
                          x-kubernetes-validations:
                          - rule: '!has(self.except) || self.except.all(x, isCIDR(x) && cidr(self.cidr).containsCIDR(x))'
                            message: exceptions lie within the CIDR
                            fieldPath: .except
                        maxItems: 20
                      fromEntities:
                        type: array
                        items:
                          type: string
                          enum:
                          - all
                          - world
                          - cluster
                          - host
                      toPorts:
                        type: array
                        items:
                          type: object
                          properties:
                            ports:
                              type: array
                              items:
                                type: object
                                properties:
                                  port:
                                    type: string
                                    maxLength: 16
                                    pattern: ^(6553[0-5]|655[0-2][0-9]|65[0-4][0-9]{2}|6[0-4][0-9]{3}|[1-5][0-9]{4}|[0-9]{1,4})|([a-zA-Z0-9]-?)*[a-zA-Z](-?[a-zA-Z0-9])*$
                                  endPort:
                                    type: integer
                                    format: int32
                                    minimum: 0
                                    maximum: 65535
                                  protocol:
                                    type: string
                                    enum:
                                    - TCP
                                    - UDP
                                    - SCTP
                                    - ICMP
                                    - ICMPv6
                                    - ANY
                                required:
                                - port
                              maxItems: 40
                            rules:
                              type: object
                              oneOf:
                              - properties:
                                  http: {}
                                required:
                                - http
                              - properties:
                                  kafka: {}
                                required:
                                - kafka
                              properties:
                                http:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      path:
                                        type: string
                                      method:
                                        type: string
                                      headers:
                                        type: array
                                        items:
                                          type: string
                                kafka:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      role:
                                        type: string
                                        enum:
                                        - produce
                                        - consume
                                      topic:
                                        type: string
                                        maxLength: 255
                      icmps:
                        type: array
                        items:
                          type: object
                          properties:
                            fields:
                              type: array
                              items:
                                type: object
                                properties:
                                  family:
                                    type: string
                                    enum:
                                    - IPv4
                                    - IPv6
                                    default: IPv4
                                  type:
                                    x-kubernetes-int-or-string: true
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    pattern: ^([0-9]{1,3}|EchoReply|EchoRequest)$
                                required:
                                - type
                              maxItems: 40
                  maxItems: 10
                egress:
                  type: array
                  items:
                    type: object
                    properties:
                      toFQDNs:
                        type: array
                        items:
                          type: object
                          oneOf:
                          - properties:
                              matchName: {}
                            required:
                            - matchName
                          - properties:
                              matchPattern: {}
                            required:
                            - matchPattern
                          properties:
                            matchName:
                              type: string
                              maxLength: 255
                              pattern: ^([-a-zA-Z0-9_]+[.]?)+$
                            matchPattern:
                              type: string
                              maxLength: 255
                      toServices:
                        type: array
                        items:
                          type: object
                          properties:
                            k8sService:
                              type: object
                              properties:
                                serviceName:
                                  type: string
                                namespace:
                                  type: string
                enableDefaultDeny:
                  type: object
                  properties:
                    ingress:
                      type: boolean
                    egress:
                      type: boolean
            maxItems: 4
        required:
        - metadata
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
