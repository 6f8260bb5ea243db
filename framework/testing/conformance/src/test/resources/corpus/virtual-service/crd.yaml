apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: virtualservices.servicemesh.corpus.example
spec:
  group: servicemesh.corpus.example
  scope: Namespaced
  names:
    kind: VirtualService
    plural: virtualservices
    shortNames:
    - vs
    categories:
    - servicemesh-io
    - mesh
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
              hosts:
                type: array
                items:
                  type: string
              gateways:
                type: array
                items:
                  type: string
              exportTo:
                type: array
                items:
                  type: string
              http:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    match:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                          uri:
                            type: object
                            oneOf:
                            - not:
                                anyOf:
                                - required:
                                  - exact
                                - required:
                                  - prefix
                                - required:
                                  - regex
                            - required:
                              - exact
                            - required:
                              - prefix
                            - required:
                              - regex
                            properties:
                              exact:
                                type: string
                              prefix:
                                type: string
                              regex:
                                type: string
                          scheme:
                            type: object
                            oneOf:
                            - not:
                                anyOf:
                                - required:
                                  - exact
                                - required:
                                  - prefix
                                - required:
                                  - regex
                            - required:
                              - exact
                            - required:
                              - prefix
                            - required:
                              - regex
                            properties:
                              exact:
                                type: string
                              prefix:
                                type: string
                              regex:
                                type: string
                          method:
                            type: object
                            oneOf:
                            - not:
                                anyOf:
                                - required:
                                  - exact
                                - required:
                                  - prefix
                                - required:
                                  - regex
                            - required:
                              - exact
                            - required:
                              - prefix
                            - required:
                              - regex
                            properties:
                              exact:
                                type: string
                              prefix:
                                type: string
                              regex:
                                type: string
                          authority:
                            type: object
                            oneOf:
                            - not:
                                anyOf:
                                - required:
                                  - exact
                                - required:
                                  - prefix
                                - required:
                                  - regex
                            - required:
                              - exact
                            - required:
                              - prefix
                            - required:
                              - regex
                            properties:
                              exact:
                                type: string
                              prefix:
                                type: string
                              regex:
                                type: string
                          headers:
                            type: object
                            additionalProperties:
                              type: object
                              oneOf:
                              - not:
                                  anyOf:
                                  - required:
                                    - exact
                                  - required:
                                    - prefix
                                  - required:
                                    - regex
                              - required:
                                - exact
                              - required:
                                - prefix
                              - required:
                                - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                          withoutHeaders:
                            type: object
                            additionalProperties:
                              type: object
                              oneOf:
                              - not:
                                  anyOf:
                                  - required:
                                    - exact
                                  - required:
                                    - prefix
                                  - required:
                                    - regex
                              - required:
                                - exact
                              - required:
                                - prefix
                              - required:
                                - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                          queryParams:
                            type: object
                            additionalProperties:
                              type: object
                              oneOf:
                              - not:
                                  anyOf:
                                  - required:
                                    - exact
                                  - required:
                                    - prefix
                                  - required:
                                    - regex
                              - required:
                                - exact
                              - required:
                                - prefix
                              - required:
                                - regex
                              properties:
                                exact:
                                  type: string
                                prefix:
                                  type: string
                                regex:
                                  type: string
                          port:
                            type: integer
                            minimum: 0
                            maximum: 4294967295
                          sourceLabels:
                            type: object
                            additionalProperties:
                              type: string
                          ignoreUriCase:
                            type: boolean
                    route:
                      type: array
                      items:
                        type: object
                        properties:
                          destination:
                            type: object
                            properties:
                              host:
                                type: string
                              subset:
                                type: string
                              port:
                                type: object
                                properties:
                                  number:
                                    type: integer
                                    minimum: 0
                                    maximum: 4294967295
                            required:
                            - host
                          weight:
                            type: integer
                            format: int32
                            minimum: -2147483648
                            maximum: 2147483647
                          headers:
                            type: object
                            properties:
                              request:
                                type: object
                                properties:
                                  set:
                                    type: object
                                    additionalProperties:
                                      type: string
                                  add:
                                    type: object
                                    additionalProperties:
                                      type: string
                                  remove:
                                    type: array
                                    items:
                                      type: string
                              response:
                                type: object
                                properties:
                                  set:
                                    type: object
                                    additionalProperties:
                                      type: string
                                  add:
                                    type: object
                                    additionalProperties:
                                      type: string
                                  remove:
                                    type: array
                                    items:
                                      type: string
                        required:
                        - destination
                    redirect:
                      type: object
                      oneOf:
                      - not:
                          anyOf:
                          - required:
                            - port
                          - required:
                            - derivePort
                      - required:
                        - port
                      - required:
                        - derivePort
                      properties:
                        uri:
                          type: string
                        authority:
                          type: string
                        port:
                          type: integer
                          minimum: 0
                        derivePort:
                          type: string
                          enum:
                          - FROM_PROTOCOL_DEFAULT
                          - FROM_REQUEST_PORT
                        redirectCode:
                          type: integer
                          minimum: 0
                          maximum: 4294967295
                    retries:
                      type: object
                      properties:
                        attempts:
                          type: integer
                          format: int32
                        perTryTimeout:
                          type: string
                          x-kubernetes-validations:
                          - rule: duration(self) >= duration('1ms')
                            message: must be a valid duration greater than 1ms
                          maxLength: 32
                        retryOn:
                          type: string
                        retryRemoteLocalities:
                          type: boolean
                          nullable: true
                    fault:
                      type: object
                      properties:
                        delay:
                          type: object
                          oneOf:
                          - not:
                              anyOf:
                              - required:
                                - fixedDelay
                              - required:
                                - exponentialDelay
                          - required:
                            - fixedDelay
                          - required:
                            - exponentialDelay
                          properties:
                            fixedDelay:
                              type: string
                            exponentialDelay:
                              type: string
                            percentage:
                              type: object
                              properties:
                                value:
                                  type: number
                                  format: double
                        abort:
                          type: object
                          oneOf:
                          - not:
                              anyOf:
                              - required:
                                - httpStatus
                              - required:
                                - grpcStatus
                          - required:
                            - httpStatus
                          - required:
                            - grpcStatus
                          properties:
                            httpStatus:
                              type: integer
                              format: int32
                            grpcStatus:
                              type: string
                            percentage:
                              type: object
                              properties:
                                value:
                                  type: number
                                  format: double
                    timeout:
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                      - rule: duration(self) >= duration('1ms')
                        message: must be a valid duration greater than 1ms
                    corsPolicy:
                      type: object
                      properties:
                        allowOrigins:
                          type: array
                          items:
                            type: object
                            oneOf:
                            - not:
                                anyOf:
                                - required:
                                  - exact
                                - required:
                                  - prefix
                                - required:
                                  - regex
                            - required:
                              - exact
                            - required:
                              - prefix
                            - required:
                              - regex
                            properties:
                              exact:
                                type: string
                              prefix:
                                type: string
                              regex:
                                type: string
                        allowMethods:
                          type: array
                          items:
                            type: string
                        maxAge:
                          type: string
                        allowCredentials:
                          type: boolean
                          nullable: true
                    mirrorPercentage:
                      type: object
                      properties:
                        value:
                          type: number
                          format: double
                maxItems: 32
              tls:
                type: array
                items:
                  type: object
                  properties:
                    match:
                      type: array
                      items:
                        type: object
                        properties:
                          sniHosts:
                            type: array
                            items:
                              type: string
                          port:
                            type: integer
                            minimum: 0
                        required:
                        - sniHosts
                    route:
                      type: array
                      items:
                        type: object
                        properties:
                          destination:
                            type: object
                            properties:
                              host:
                                type: string
                              subset:
                                type: string
                              port:
                                type: object
                                properties:
                                  number:
                                    type: integer
                                    minimum: 0
                                    maximum: 4294967295
                            required:
                            - host
                          weight:
                            type: integer
                            format: int32
                        required:
                        - destination
                  required:
                  - match
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Gateways
      type: string
      jsonPath: .spec.gateways
      description: Where it applies.
    - name: Hosts
      type: string
      jsonPath: .spec.hosts
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
  - name: v1beta1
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
            x-kubernetes-preserve-unknown-fields: true
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
    subresources:
      status: {}
