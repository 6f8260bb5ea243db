apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: values.values.corpus.example
spec:
  group: values.corpus.example
  scope: Namespaced
  names:
    kind: Value
    plural: values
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
              a:
                type: string
                default: x
              b:
                type: string
                default: x
                nullable: true
              c:
                type: string
                nullable: true
              d:
                type: string
              obj:
                type: object
                properties:
                  x:
                    type: integer
                    default: 1
                  y:
                    type: integer
                    default: 2
                    nullable: true
                  z:
                    type: object
                    properties:
                      deep:
                        type: boolean
                        default: true
                default: {}
              objNull:
                type: object
                properties:
                  x:
                    type: integer
                    default: 1
                nullable: true
              objNullDefault:
                type: object
                properties:
                  x:
                    type: integer
                    default: 1
                nullable: true
                default:
                  x: 5
              list:
                type: array
                items:
                  type: object
                  properties:
                    k:
                      type: string
                      default: v
                    n:
                      type: string
                      nullable: true
              listNull:
                type: array
                items:
                  type: string
                  nullable: true
              mapNull:
                type: object
                additionalProperties:
                  type: integer
                  nullable: true
              map:
                type: object
                additionalProperties:
                  type: object
                  properties:
                    e:
                      type: string
                      default: f
              listDefault:
                type: array
                items:
                  type: integer
                default:
                - 1
                - 2
                - 3
              num:
                type: number
                default: 1.5
              big:
                type: integer
                format: int64
                default: 9007199254740993
              boolean:
                type: boolean
                default: false
              any:
                x-kubernetes-preserve-unknown-fields: true
                default:
                  k:
                  - 1
                  - x
                  - null
              anyNull:
                x-kubernetes-preserve-unknown-fields: true
                nullable: true
              ios:
                x-kubernetes-int-or-string: true
                anyOf:
                - type: integer
                - type: string
                default: 50%
              en:
                type: string
                enum:
                - a
                - b
                default: a
              enNull:
                type: string
                nullable: true
                enum:
                - a
                - null
              text:
                type: string
                default: ''
              nested:
                type: object
                properties:
                  l1:
                    type: object
                    properties:
                      l2:
                        type: object
                        properties:
                          l3:
                            type: string
                            default: end
                        default: {}
                    default: {}
            default: {}
