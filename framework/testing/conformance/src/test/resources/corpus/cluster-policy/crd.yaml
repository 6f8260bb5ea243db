apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusterpolicies.policy.corpus.example
spec:
  group: policy.corpus.example
  scope: Cluster
  names:
    kind: ClusterPolicy
    plural: clusterpolicies
    shortNames:
    - cpol
    categories:
    - policies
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
              admission:
                type: boolean
                default: true
              background:
                type: boolean
                default: true
              validationFailureAction:
                type: string
                enum:
                - audit
                - enforce
                - Audit
                - Enforce
                default: Audit
              failurePolicy:
                type: string
                enum:
                - Ignore
                - Fail
              webhookTimeoutSeconds:
                type: integer
                format: int32
                minimum: 1
                maximum: 30
              rules:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                      maxLength: 63
                    match:
                      type: object
                      properties:
                        any:
                          type: array
                          items:
                            type: object
                            properties:
                              resources:
                                type: object
                                properties:
                                  kinds:
                                    type: array
                                    items:
                                      type: string
                                  names:
                                    type: array
                                    items:
                                      type: string
                                  namespaces:
                                    type: array
                                    items:
                                      type: string
                                  operations:
                                    type: array
                                    items:
                                      type: string
                                      enum:
                                      - CREATE
                                      - UPDATE
                                      - DELETE
                                      - CONNECT
                                  annotations:
                                    type: object
                                    additionalProperties:
                                      type: string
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
                                  name:
                                    type: string
                              subjects:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    apiGroup:
                                      type: string
                                    kind:
                                      type: string
                                    name:
                                      type: string
                                    namespace:
                                      type: string
                                  required:
                                  - kind
                                  - name
                                  x-kubernetes-map-type: atomic
                              roles:
                                type: array
                                items:
                                  type: string
                              clusterRoles:
                                type: array
                                items:
                                  type: string
                        all:
                          type: array
                          items:
                            type: object
                            properties:
                              resources:
                                type: object
                                properties:
                                  kinds:
                                    type: array
                                    items:
                                      type: string
                                  names:
                                    type: array
                                    items:
                                      type: string
                                  namespaces:
                                    type: array
                                    items:
                                      type: string
                                  operations:
                                    type: array
                                    items:
                                      type: string
                                      enum:
                                      - CREATE
                                      - UPDATE
                                      - DELETE
                                      - CONNECT
                                  annotations:
                                    type: object
                                    additionalProperties:
                                      type: string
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
                                  name:
                                    type: string
                              roles:
                                type: array
                                items:
                                  type: string
                        resources:
                          type: object
                          properties:
                            kinds:
                              type: array
                              items:
                                type: string
                            names:
                              type: array
                              items:
                                type: string
                            namespaces:
                              type: array
                              items:
                                type: string
                            operations:
                              type: array
                              items:
                                type: string
                                enum:
                                - CREATE
                                - UPDATE
                                - DELETE
                                - CONNECT
                            annotations:
                              type: object
                              additionalProperties:
                                type: string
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
                            name:
                              type: string
                    exclude:
                      type: object
                      properties:
                        any:
                          type: array
                          items:
                            type: object
                            properties:
                              resources:
                                type: object
                                properties:
                                  kinds:
                                    type: array
                                    items:
                                      type: string
                                  names:
                                    type: array
                                    items:
                                      type: string
                                  namespaces:
                                    type: array
                                    items:
                                      type: string
                                  operations:
                                    type: array
                                    items:
                                      type: string
                                      enum:
                                      - CREATE
                                      - UPDATE
                                      - DELETE
                                      - CONNECT
                                  annotations:
                                    type: object
                                    additionalProperties:
                                      type: string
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
                                  name:
                                    type: string
                              subjects:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    apiGroup:
                                      type: string
                                    kind:
                                      type: string
                                    name:
                                      type: string
                                    namespace:
                                      type: string
                                  required:
                                  - kind
                                  - name
                                  x-kubernetes-map-type: atomic
                              roles:
                                type: array
                                items:
                                  type: string
                              clusterRoles:
                                type: array
                                items:
                                  type: string
                        all:
                          type: array
                          items:
                            type: object
                            properties:
                              resources:
                                type: object
                                properties:
                                  kinds:
                                    type: array
                                    items:
                                      type: string
                                  names:
                                    type: array
                                    items:
                                      type: string
                                  namespaces:
                                    type: array
                                    items:
                                      type: string
                                  operations:
                                    type: array
                                    items:
                                      type: string
                                      enum:
                                      - CREATE
                                      - UPDATE
                                      - DELETE
                                      - CONNECT
                                  annotations:
                                    type: object
                                    additionalProperties:
                                      type: string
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
                                  name:
                                    type: string
                              roles:
                                type: array
                                items:
                                  type: string
                        resources:
                          type: object
                          properties:
                            kinds:
                              type: array
                              items:
                                type: string
                            names:
                              type: array
                              items:
                                type: string
                            namespaces:
                              type: array
                              items:
                                type: string
                            operations:
                              type: array
                              items:
                                type: string
                                enum:
                                - CREATE
                                - UPDATE
                                - DELETE
                                - CONNECT
                            annotations:
                              type: object
                              additionalProperties:
                                type: string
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
                            name:
                              type: string
                    context:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                          configMap:
                            type: object
                            properties:
                              name:
                                type: string
                              namespace:
                                type: string
                            required:
                            - name
                          apiCall:
                            type: object
                            properties:
                              urlPath:
                                type: string
                              jmesPath:
                                type: string
                              method:
                                type: string
                                enum:
                                - GET
                                - POST
                                default: GET
                              data:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    key:
                                      type: string
                                    value:
                                      x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - key
                                  - value
                          variable:
                            type: object
                            properties:
                              value:
                                x-kubernetes-preserve-unknown-fields: true
                              default:
                                x-kubernetes-preserve-unknown-fields: true
                              jmesPath:
                                type: string
                        required:
                        - name
                        oneOf:
                        - required:
                          - configMap
                        - required:
                          - apiCall
                        - required:
                          - variable
                    preconditions:
                      x-kubernetes-preserve-unknown-fields: true
                    validate:
                      type: object
                      properties:
                        message:
                          type: string
                        pattern:
                          x-kubernetes-preserve-unknown-fields: true
                        anyPattern:
                          x-kubernetes-preserve-unknown-fields: true
                        deny:
                          type: object
                          properties:
                            conditions:
                              x-kubernetes-preserve-unknown-fields: true
                        foreach:
                          type: array
                          items:
                            type: object
                            properties:
                              list:
                                type: string
                              pattern:
                                x-kubernetes-preserve-unknown-fields: true
                              elementScope:
                                type: boolean
                        podSecurity:
                          type: object
                          properties:
                            level:
                              type: string
                              enum:
                              - privileged
                              - baseline
                              - restricted
                            version:
                              type: string
                              enum:
                              - v1.19
                              - v1.20
                              - latest
                        cel:
                          type: object
                          properties:
                            expressions:
                              type: array
                              items:
                                type: object
                                properties:
                                  expression:
                                    type: string
                                  message:
                                    type: string
                                  messageExpression:
                                    type: string
                                  reason:
                                    type: string
                                required:
                                - expression
                    mutate:
                      type: object
                      properties:
                        patchStrategicMerge:
                          x-kubernetes-preserve-unknown-fields: true
                        patchesJson6902:
                          type: string
                        targets:
                          type: array
                          items:
                            type: object
                            properties:
                              apiVersion:
                                type: string
                              kind:
                                type: string
                              name:
                                type: string
                              namespace:
                                type: string
                    generate:
                      type: object
                      properties:
                        apiVersion:
                          type: string
                        kind:
                          type: string
                        name:
                          type: string
                        synchronize:
                          type: boolean
                        data:
                          x-kubernetes-preserve-unknown-fields: true
                        clone:
                          type: object
                          properties:
                            name:
                              type: string
                            namespace:
                              type: string
                  required:
                  - name
                  - match
                  x-kubernetes-validations:
                  - rule: '[has(self.validate), has(self.mutate), has(self.generate)].filter(x, x).size() == 1'
                    message: one of validate, mutate and generate
                maxItems: 50
                x-kubernetes-validations:
                - rule: self.all(r, self.exists_one(s, s.name == r.name))
                  message: names of rules are unique
            required:
            - rules
          status:
            type: object
            properties:
              ready:
                type: boolean
              rulecount:
                type: object
                properties:
                  mutate:
                    type: integer
                  validate:
                    type: integer
                  generate:
                    type: integer
                required:
                - mutate
                - validate
                - generate
              autogen:
                type: object
                properties:
                  rules:
                    type: array
                    items:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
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
        - spec
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: ADMISSION
      type: boolean
      jsonPath: .spec.admission
    - name: BACKGROUND
      type: boolean
      jsonPath: .spec.background
    - name: ACTION
      type: string
      jsonPath: .spec.validationFailureAction
      priority: 1
    - name: MUTATE
      type: integer
      jsonPath: .status.rulecount.mutate
      priority: 1
