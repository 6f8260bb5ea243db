apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ingressroutes.routes.corpus.example
spec:
  group: routes.corpus.example
  scope: Namespaced
  names:
    kind: IngressRoute
    plural: ingressroutes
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
              entryPoints:
                type: array
                items:
                  type: string
              routes:
                type: array
                items:
                  type: object
                  properties:
                    kind:
                      type: string
                      enum:
                      - Rule
                    match:
                      type: string
                      maxLength: 2048
                    priority:
                      type: integer
                      maximum: 9223372036854774807
                    syntax:
                      type: string
                    middlewares:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                          namespace:
                            type: string
                        required:
                        - name
                    services:
                      type: array
                      items:
                        type: object
                        properties:
                          kind:
                            type: string
                            enum:
                            - Service
                            - TraefikService
                          name:
                            type: string
                          namespace:
                            type: string
                          port:
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                          scheme:
                            type: string
                          strategy:
                            type: string
                            enum:
                            - wrr
                            - p2c
                            - hrw
                            - leasttime
                            - RoundRobin
                          weight:
                            type: integer
                            minimum: 0
                          passHostHeader:
                            type: boolean
                          responseForwarding:
                            type: object
                            properties:
                              flushInterval:
                                type: string
                          sticky:
                            type: object
                            properties:
                              cookie:
                                type: object
                                properties:
                                  name:
                                    type: string
                                  httpOnly:
                                    type: boolean
                                  secure:
                                    type: boolean
                                  maxAge:
                                    type: integer
                                  sameSite:
                                    type: string
                                    enum:
                                    - none
                                    - lax
                                    - strict
                          healthCheck:
                            type: object
                            properties:
                              path:
                                type: string
                              interval:
                                x-kubernetes-int-or-string: true
                                anyOf:
                                - type: integer
                                - type: string
                              timeout:
                                x-kubernetes-int-or-string: true
                                anyOf:
                                - type: integer
                                - type: string
                              headers:
                                type: object
                                additionalProperties:
                                  type: string
                              status:
                                type: integer
                          nativeLB:
                            type: boolean
                        required:
                        - name
                  required:
                  - match
              tls:
                type: object
                properties:
                  secretName:
                    type: string
                  certResolver:
                    type: string
                  domains:
                    type: array
                    items:
                      type: object
                      properties:
                        main:
                          type: string
                        sans:
                          type: array
                          items:
                            type: string
                  options:
                    type: object
                    properties:
                      name:
                        type: string
                        minLength: 1
                      namespace:
                        type: string
                    required:
                    - name
                  store:
                    type: object
                    properties:
                      name:
                        type: string
                        minLength: 1
                    required:
                    - name
              rateLimit:
                type: object
                properties:
                  average:
                    type: integer
                    format: int64
                    minimum: 0
                  burst:
                    type: integer
                    format: int64
                    minimum: 0
                  period:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  sourceCriterion:
                    type: object
                    properties:
                      ipStrategy:
                        type: object
                        properties:
                          depth:
                            type: integer
                            minimum: 0
                          excludedIPs:
                            type: array
                            items:
                              type: string
                      requestHost:
                        type: boolean
            required:
            - routes
        required:
        - metadata
        - spec
