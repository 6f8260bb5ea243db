apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: appliances.large.corpus.example
spec:
  group: large.corpus.example
  scope: Namespaced
  names:
    kind: Appliance
    plural: appliances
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
              section0:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s0f17
                default: {}
              section1:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s1f17
                default: {}
              section2:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s2f17
                default: {}
              section3:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s3f17
                default: {}
              section4:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s4f17
                default: {}
              section5:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s5f17
                default: {}
              section6:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s6f17
                default: {}
              section7:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s7f17
                default: {}
              section8:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s8f17
                default: {}
              section9:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s9f17
                default: {}
              section10:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s10f17
                default: {}
              section11:
                type: object
                properties:
                  field0:
                    type: string
                    maxLength: 16
                  field1:
                    type: integer
                    format: int32
                    minimum: 0
                    maximum: 1000
                  field2:
                    type: boolean
                    default: true
                  field3:
                    type: string
                    enum:
                    - low
                    - mid
                    - high
                    default: mid
                  field4:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                  field5:
                    x-kubernetes-int-or-string: true
                    anyOf:
                    - type: integer
                    - type: string
                  field6:
                    type: array
                    items:
                      type: string
                      maxLength: 8
                    maxItems: 4
                  field7:
                    type: object
                    additionalProperties:
                      type: integer
                  field8:
                    type: string
                    format: date-time
                  field9:
                    type: string
                    pattern: ^[a-z]+$
                  field10:
                    type: number
                    minimum: 0
                    maximum: 1
                  field11:
                    type: object
                    properties:
                      name:
                        type: string
                      value:
                        x-kubernetes-int-or-string: true
                        anyOf:
                        - type: integer
                        - type: string
                    required:
                    - name
                  field12:
                    type: string
                    nullable: true
                  field13:
                    type: array
                    items:
                      type: integer
                    x-kubernetes-list-type: set
                  field14:
                    type: array
                    items:
                      type: object
                      properties:
                        k:
                          type: string
                        v:
                          type: string
                          default: d
                      required:
                      - k
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys:
                    - k
                  field15:
                    x-kubernetes-preserve-unknown-fields: true
                  field16:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  field17:
                    type: string
                    default: s11f17
                default: {}
            x-kubernetes-validations:
            - rule: '!has(self.section0) || !has(self.section1) || !has(self.section0.field0) || !has(self.section1.field0) || self.section0.field0
                != self.section1.field0'
              message: sections differ
            default: {}
    additionalPrinterColumns:
    - name: F0
      type: string
      jsonPath: .spec.section0.field17
    - name: F1
      type: string
      jsonPath: .spec.section1.field17
    - name: F2
      type: string
      jsonPath: .spec.section2.field17
    - name: F3
      type: string
      jsonPath: .spec.section3.field17
    - name: F4
      type: string
      jsonPath: .spec.section4.field17
    - name: F5
      type: string
      jsonPath: .spec.section5.field17
