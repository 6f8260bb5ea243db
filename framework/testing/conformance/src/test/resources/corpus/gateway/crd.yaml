apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gateways.mesh2.corpus.example
spec:
  group: mesh2.corpus.example
  scope: Namespaced
  names:
    kind: Gateway
    plural: gateways
    shortNames:
    - gtw
    categories:
    - mesh
    - all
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
              gatewayClassName:
                type: string
                minLength: 1
                maxLength: 253
              listeners:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    hostname:
                      type: string
                      minLength: 1
                      maxLength: 253
                    port:
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 65535
                    protocol:
                      type: string
                      minLength: 1
                      maxLength: 255
                      pattern: ^[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
                    tls:
                      type: object
                      properties:
                        mode:
                          type: string
                          enum:
                          - Terminate
                          - Passthrough
                          default: Terminate
                        certificateRefs:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              kind:
                                type: string
                                default: Secret
                            required:
                            - name
                          maxItems: 64
                        options:
                          type: object
                          additionalProperties:
                            type: string
                            maxLength: 4096
                          maxProperties: 16
                      x-kubernetes-validations:
                      - rule: 'self.mode == ''Terminate'' ? size(self.certificateRefs) > 0 || size(self.options) > 0 : true'
                        message: certificates or options must be given when TLS ends here
                    allowedRoutes:
                      type: object
                      properties:
                        namespaces:
                          type: object
                          properties:
                            from:
                              type: string
                              enum:
                              - All
                              - Selector
                              - Same
                              default: Same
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
                          default:
                            from: Same
                      default:
                        namespaces:
                          from: Same
                  required:
                  - name
                  - port
                  - protocol
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                minItems: 1
                maxItems: 64
                x-kubernetes-validations:
                - rule: 'self.all(l, l.protocol in [''HTTP'', ''TCP'', ''UDP''] ? !has(l.tls) : true)'
                  message: tls must be absent for protocols ['HTTP', 'TCP', 'UDP']
                - rule: 'self.all(l, l.protocol in [''TCP'', ''UDP''] ? (!has(l.hostname) || l.hostname == '''') : true)'
                  message: hostname must be absent for protocols ['TCP', 'UDP']
                - rule: 'self.all(l1, self.exists_one(l2, l1.port == l2.port && l1.protocol == l2.protocol && (has(l1.hostname) && has(l2.hostname)
                    ? l1.hostname == l2.hostname : !has(l1.hostname) && !has(l2.hostname))))'
                  message: port, protocol and hostname together must be unique
              addresses:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                      minLength: 1
                      maxLength: 253
                      default: IPAddress
                    value:
                      type: string
                      maxLength: 253
                  oneOf:
                  - properties:
                      type:
                        enum:
                        - IPAddress
                      value:
                        anyOf:
                        - format: ipv4
                        - format: ipv6
                  - properties:
                      type:
                        not:
                          enum:
                          - IPAddress
                maxItems: 16
                x-kubernetes-validations:
                - rule: 'self.all(a1, a1.type == ''IPAddress'' && has(a1.value) ? self.exists_one(a2, a2.type == a1.type && has(a2.value) && a2.value
                    == a1.value) : true)'
                  message: IP addresses must be unique
              infrastructure:
                type: object
                properties:
                  labels:
                    type: object
                    additionalProperties:
                      type: string
                      maxLength: 63
                    maxProperties: 8
                    x-kubernetes-validations:
                    - rule: self.all(key, key.matches(r'^[a-z0-9./-]+$'))
                      message: keys are lower-case
                  parametersRef:
                    type: object
                    properties:
                      group:
                        type: string
                      kind:
                        type: string
                      name:
                        type: string
                    required:
                    - group
                    - kind
                    - name
            required:
            - gatewayClassName
            - listeners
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
              listeners:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    attachedRoutes:
                      type: integer
                      format: int32
                  required:
                  - name
                  - attachedRoutes
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
            default:
              conditions:
              - type: Accepted
                status: Unknown
                reason: Pending
                message: waiting
                lastTransitionTime: '1970-01-01T00:00:00Z'
        required:
        - spec
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Class
      type: string
      jsonPath: .spec.gatewayClassName
    - name: Programmed
      type: string
      jsonPath: .status.conditions[?(@.type=="Programmed")].status
    - name: Ports
      type: string
      jsonPath: .spec.listeners[*].port
