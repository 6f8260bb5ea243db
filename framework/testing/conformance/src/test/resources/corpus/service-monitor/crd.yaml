apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: servicemonitors.watching.corpus.example
spec:
  group: watching.corpus.example
  scope: Namespaced
  names:
    kind: ServiceMonitor
    plural: servicemonitors
    shortNames:
    - smon
    categories:
    - watching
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
              jobLabel:
                type: string
              targetLabels:
                type: array
                items:
                  type: string
              podTargetLabels:
                type: array
                items:
                  type: string
              endpoints:
                type: array
                items:
                  type: object
                  properties:
                    port:
                      type: string
                    targetPort:
                      x-kubernetes-int-or-string: true
                      anyOf:
                      - type: integer
                      - type: string
                    path:
                      type: string
                    scheme:
                      type: string
                      enum:
                      - http
                      - https
                      - HTTP
                      - HTTPS
                    params:
                      type: object
                      additionalProperties:
                        type: array
                        items:
                          type: string
                    interval:
                      type: string
                      pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                    scrapeTimeout:
                      type: string
                      pattern: ^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$
                    honorLabels:
                      type: boolean
                    honorTimestamps:
                      type: boolean
                    followRedirects:
                      type: boolean
                    enableHttp2:
                      type: boolean
                    filterRunning:
                      type: boolean
                    proxyUrl:
                      type: string
                      pattern: ^(http|https|socks5)://.+$
                    basicAuth:
                      type: object
                      properties:
                        username:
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
                        password:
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
                    authorization:
                      type: object
                      properties:
                        type:
                          type: string
                        credentials:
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
                    oauth2:
                      type: object
                      properties:
                        clientId:
                          type: object
                          properties:
                            secret:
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
                            configMap:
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
                        clientSecret:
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
                        tokenUrl:
                          type: string
                          minLength: 1
                        scopes:
                          type: array
                          items:
                            type: string
                        endpointParams:
                          type: object
                          additionalProperties:
                            type: string
                      required:
                      - clientId
                      - clientSecret
                      - tokenUrl
                    tlsConfig:
                      type: object
                      properties:
                        ca:
                          type: object
                          properties:
                            secret:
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
                            configMap:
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
                        cert:
                          type: object
                          properties:
                            secret:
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
                            configMap:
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
                        keySecret:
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
                        serverName:
                          type: string
                        insecureSkipVerify:
                          type: boolean
                        minVersion:
                          type: string
                          enum:
                          - TLS10
                          - TLS11
                          - TLS12
                          - TLS13
                    metricRelabelings:
                      type: array
                      items:
                        type: object
                        properties:
                          sourceLabels:
                            type: array
                            items:
                              type: string
                              pattern: ^[a-zA-Z_][a-zA-Z0-9_]*$
                          separator:
                            type: string
                          targetLabel:
                            type: string
                          regex:
                            type: string
                          modulus:
                            type: integer
                            format: int64
                          replacement:
                            type: string
                          action:
                            type: string
                            enum:
                            - replace
                            - Replace
                            - keep
                            - Keep
                            - drop
                            - Drop
                            - hashmod
                            - HashMod
                            - labelmap
                            - LabelMap
                            - labeldrop
                            - LabelDrop
                            default: replace
                    relabelings:
                      type: array
                      items:
                        type: object
                        properties:
                          sourceLabels:
                            type: array
                            items:
                              type: string
                              pattern: ^[a-zA-Z_][a-zA-Z0-9_]*$
                          separator:
                            type: string
                          targetLabel:
                            type: string
                          regex:
                            type: string
                          modulus:
                            type: integer
                            format: int64
                          replacement:
                            type: string
                          action:
                            type: string
                            enum:
                            - replace
                            - Replace
                            - keep
                            - Keep
                            - drop
                            - Drop
                            - hashmod
                            - HashMod
                            - labelmap
                            - LabelMap
                            - labeldrop
                            - LabelDrop
                            default: replace
              selector:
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
              selectorMechanism:
                type: string
                enum:
                - RelabelConfig
                - RoleSelector
              namespaceSelector:
                type: object
                properties:
                  any:
                    type: boolean
                  matchNames:
                    type: array
                    items:
                      type: string
              sampleLimit:
                type: integer
                format: int64
              targetLimit:
                type: integer
                format: int64
              labelLimit:
                type: integer
                format: int64
              scrapeProtocols:
                type: array
                items:
                  type: string
                  enum:
                  - PrometheusProto
                  - OpenMetricsText0.0.1
                  - OpenMetricsText1.0.0
                  - PrometheusText0.0.4
                x-kubernetes-list-type: set
              bodySizeLimit:
                type: string
                pattern: (^0|([0-9]*[.])?[0-9]+((K|M|G|T|E|P)i?)?B)$
              nativeHistogramMinBucketFactor:
                x-kubernetes-int-or-string: true
                anyOf:
                - type: integer
                - type: string
                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
              attachMetadata:
                type: object
                properties:
                  node:
                    type: boolean
            required:
            - endpoints
            - selector
        required:
        - spec
