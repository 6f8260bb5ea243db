apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: httproutes.mesh.corpus.example
spec:
  group: mesh.corpus.example
  scope: Namespaced
  names:
    kind: HTTPRoute
    plural: httproutes
    categories:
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
              parentRefs:
                type: array
                items:
                  type: object
                  properties:
                    group:
                      type: string
                      maxLength: 253
                      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      default: mesh.corpus.example
                    kind:
                      type: string
                      minLength: 1
                      maxLength: 63
                      default: Gateway
                    name:
                      type: string
                      minLength: 1
                      maxLength: 253
                    sectionName:
                      type: string
                      minLength: 1
                      maxLength: 253
                    port:
                      type: integer
                      format: int32
                      minimum: 1
                      maximum: 65535
                  required:
                  - name
                maxItems: 32
                x-kubernetes-validations:
                - rule: 'self.all(p1, self.exists_one(p2, p1.name == p2.name && (has(p1.sectionName) ? p1.sectionName : '''') == (has(p2.sectionName)
                    ? p2.sectionName : '''')))'
                  message: each parent once
              hostnames:
                type: array
                items:
                  type: string
                  minLength: 1
                  maxLength: 253
                  pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                maxItems: 16
              rules:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      maxLength: 253
                    matches:
                      type: array
                      items:
                        type: object
                        properties:
                          path:
                            type: object
                            properties:
                              type:
                                type: string
                                enum:
                                - Exact
                                - PathPrefix
                                - RegularExpression
                                default: PathPrefix
                              value:
                                type: string
                                maxLength: 1024
                                default: /
                            x-kubernetes-validations:
                            - rule: '!(self.type in [''Exact'', ''PathPrefix'']) || self.value.startsWith(''/'')'
                              message: value must begin with '/' unless it is a regular expression
                              fieldPath: .value
                            - rule: '!(self.type in [''Exact'',''PathPrefix'']) || !self.value.contains(''//'')'
                              message: value must not contain '//'
                            - rule: self.type != 'PathPrefix' || self.value.matches(r"""^(?:[-A-Za-z0-9/._~!$&'()*+,;=:@]|[%][0-9a-fA-F]{2})+$""")
                              message: the prefix has characters that no path has
                            default:
                              type: PathPrefix
                              value: /
                          headers:
                            type: array
                            items:
                              type: object
                              properties:
                                type:
                                  type: string
                                  enum:
                                  - Exact
                                  - RegularExpression
                                  default: Exact
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 256
                                  pattern: ^[A-Za-z0-9!#$%&'*+\-.^_\x60|~]+$
                                value:
                                  type: string
                                  minLength: 1
                                  maxLength: 4096
                              required:
                              - name
                              - value
                            x-kubernetes-list-type: map
                            x-kubernetes-list-map-keys:
                            - name
                            maxItems: 16
                          queryParams:
                            type: array
                            items:
                              type: object
                              properties:
                                type:
                                  type: string
                                  enum:
                                  - Exact
                                  - RegularExpression
                                  default: Exact
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 256
                                value:
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                              required:
                              - name
                              - value
                            x-kubernetes-list-type: map
                            x-kubernetes-list-map-keys:
                            - name
                            maxItems: 16
                          method:
                            type: string
                            enum:
                            - GET
                            - HEAD
                            - POST
                            - PUT
                            - DELETE
                            - CONNECT
                            - OPTIONS
                            - TRACE
                            - PATCH
                      maxItems: 8
                      default:
                      - path:
                          type: PathPrefix
                          value: /
                    filters:
                      type: array
                      items:
                        type: object
                        properties:
                          type:
                            type: string
                            enum:
                            - RequestHeaderModifier
                            - RequestRedirect
                            - URLRewrite
                            - RequestMirror
                          requestHeaderModifier:
                            type: object
                            properties:
                              set:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 256
                                    value:
                                      type: string
                                      minLength: 1
                                      maxLength: 4096
                                  required:
                                  - name
                                  - value
                                x-kubernetes-list-type: map
                                x-kubernetes-list-map-keys:
                                - name
                                maxItems: 16
                              add:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 256
                                    value:
                                      type: string
                                      minLength: 1
                                      maxLength: 4096
                                  required:
                                  - name
                                  - value
                                x-kubernetes-list-type: map
                                x-kubernetes-list-map-keys:
                                - name
                                maxItems: 16
                              remove:
                                type: array
                                items:
                                  type: string
                                x-kubernetes-list-type: set
                                maxItems: 16
                          requestRedirect:
                            type: object
                            properties:
                              scheme:
                                type: string
                                enum:
                                - http
                                - https
                              hostname:
                                type: string
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              port:
                                type: integer
                                format: int32
                                minimum: 1
                                maximum: 65535
                              statusCode:
                                type: integer
                                enum:
                                - 301
                                - 302
                                - 303
                                - 307
                                - 308
                                default: 302
                          urlRewrite:
                            type: object
                            properties:
                              hostname:
                                type: string
                                maxLength: 253
                              path:
                                type: object
                                properties:
                                  type:
                                    type: string
                                    enum:
                                    - ReplaceFullPath
                                    - ReplacePrefixMatch
                                  replaceFullPath:
                                    type: string
                                    maxLength: 1024
                                  replacePrefixMatch:
                                    type: string
                                    maxLength: 1024
                                required:
                                - type
                                x-kubernetes-validations:
                                - rule: 'self.type == ''ReplaceFullPath'' ? has(self.replaceFullPath) : true'
                                  message: replaceFullPath must be given when type is ReplaceFullPath
                                - rule: 'has(self.replaceFullPath) ? self.type == ''ReplaceFullPath'' : true'
                                  message: type must be ReplaceFullPath when replaceFullPath is given
                          requestMirror:
                            type: object
                            properties:
                              percent:
                                type: integer
                                format: int32
                                minimum: 0
                                maximum: 100
                              fraction:
                                type: object
                                properties:
                                  numerator:
                                    type: integer
                                    format: int32
                                    minimum: 0
                                  denominator:
                                    type: integer
                                    format: int32
                                    minimum: 1
                                    default: 100
                                required:
                                - numerator
                                x-kubernetes-validations:
                                - rule: self.numerator <= self.denominator
                                  message: numerator must not exceed denominator
                            x-kubernetes-validations:
                            - rule: '!(has(self.percent) && has(self.fraction))'
                              message: only one of percent and fraction
                        required:
                        - type
                        x-kubernetes-validations:
                        - rule: '!(has(self.requestHeaderModifier) && self.type != ''RequestHeaderModifier'')'
                          message: requestHeaderModifier must be absent unless type is RequestHeaderModifier
                        - rule: '!(!has(self.requestHeaderModifier) && self.type == ''RequestHeaderModifier'')'
                          message: requestHeaderModifier must be given for type RequestHeaderModifier
                        - rule: '!(has(self.requestRedirect) && self.type != ''RequestRedirect'')'
                          message: requestRedirect must be absent unless type is RequestRedirect
                        - rule: '!(!has(self.requestRedirect) && self.type == ''RequestRedirect'')'
                          message: requestRedirect must be given for type RequestRedirect
                        - rule: '!(has(self.urlRewrite) && self.type != ''URLRewrite'')'
                          message: urlRewrite must be absent unless type is URLRewrite
                        - rule: '!(!has(self.urlRewrite) && self.type == ''URLRewrite'')'
                          message: urlRewrite must be given for type URLRewrite
                        - rule: '!(has(self.requestMirror) && self.type != ''RequestMirror'')'
                          message: requestMirror must be absent unless type is RequestMirror
                        - rule: '!(!has(self.requestMirror) && self.type == ''RequestMirror'')'
                          message: requestMirror must be given for type RequestMirror
                      maxItems: 8
                      x-kubernetes-validations:
                      - rule: '!(self.exists(f, f.type == ''RequestRedirect'') && self.exists(f, f.type == ''URLRewrite''))'
                        message: a redirect and a rewrite exclude each other
                      - rule: self.filter(f, f.type == 'RequestHeaderModifier').size() <= 1
                        message: one RequestHeaderModifier at most
                    backendRefs:
                      type: array
                      items:
                        type: object
                        properties:
                          group:
                            type: string
                            maxLength: 253
                            default: ''
                          kind:
                            type: string
                            minLength: 1
                            maxLength: 63
                            default: Service
                          name:
                            type: string
                            minLength: 1
                            maxLength: 253
                          namespace:
                            type: string
                            minLength: 1
                            maxLength: 63
                          port:
                            type: integer
                            format: int32
                            minimum: 1
                            maximum: 65535
                          weight:
                            type: integer
                            format: int32
                            minimum: 0
                            maximum: 1000000
                            default: 1
                        required:
                        - name
                        x-kubernetes-validations:
                        - rule: 'size(self.group) == 0 && self.kind == ''Service'' ? has(self.port) : true'
                          message: a port is needed for a Service
                      maxItems: 16
                    timeouts:
                      type: object
                      properties:
                        request:
                          type: string
                          pattern: ^([0-9]{1,5}(h|m|s|ms)){1,4}$
                        backendRequest:
                          type: string
                          pattern: ^([0-9]{1,5}(h|m|s|ms)){1,4}$
                      x-kubernetes-validations:
                      - rule: '!(has(self.request) && has(self.backendRequest) && duration(self.request) != duration(''0s'') && duration(self.backendRequest)
                          > duration(self.request))'
                        message: backendRequest must not be longer than request
                  x-kubernetes-validations:
                  - rule: '!has(self.filters) || !self.filters.exists(f, has(f.requestRedirect)) || !has(self.backendRefs) || size(self.backendRefs)
                      == 0'
                    message: a redirect has no backends
                minItems: 1
                maxItems: 16
                default:
                - matches:
                  - path:
                      type: PathPrefix
                      value: /
                x-kubernetes-validations:
                - rule: self.all(l1, !has(l1.name) || self.exists_one(l2, has(l2.name) && l1.name == l2.name))
                  message: each rule has a name of its own
          status:
            type: object
            properties:
              parents:
                type: array
                items:
                  type: object
                  properties:
                    parentRef:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    controllerName:
                      type: string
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
                  required:
                  - parentRef
                  - controllerName
                maxItems: 32
        required:
        - spec
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Hostnames
      type: string
      jsonPath: .spec.hostnames
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
