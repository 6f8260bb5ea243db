apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nests.deep.corpus.example
spec:
  group: deep.corpus.example
  scope: Namespaced
  names:
    kind: Nest
    plural: nests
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
              level:
                type: object
                properties:
                  level:
                    type: object
                    properties:
                      level:
                        type: object
                        properties:
                          level:
                            type: object
                            properties:
                              level:
                                type: object
                                properties:
                                  level:
                                    type: object
                                    properties:
                                      level:
                                        type: object
                                        properties:
                                          level:
                                            type: object
                                            properties:
                                              level:
                                                type: object
                                                properties:
                                                  level:
                                                    type: object
                                                    properties:
                                                      level:
                                                        type: object
                                                        properties:
                                                          level:
                                                            type: object
                                                            properties:
                                                              level:
                                                                type: object
                                                                properties:
                                                                  level:
                                                                    type: object
                                                                    properties:
                                                                      level:
                                                                        type: object
                                                                        properties:
                                                                          level:
                                                                            type: object
                                                                            properties:
                                                                              level:
                                                                                type: object
                                                                                properties:
                                                                                  level:
                                                                                    type: object
                                                                                    properties:
                                                                                      level:
                                                                                        type: object
                                                                                        properties:
                                                                                          level:
                                                                                            type: object
                                                                                            properties:
                                                                                              level:
                                                                                                type: object
                                                                                                properties:
                                                                                                  level:
                                                                                                    type: object
                                                                                                    properties:
                                                                                                      level:
                                                                                                        type: object
                                                                                                        properties:
                                                                                                          level:
                                                                                                            type: object
                                                                                                            properties:
                                                                                                              leaf:
                                                                                                                type: string
                                                                                                                maxLength: 8
                                                                                                              num:
                                                                                                                type: integer
                                                                                                                minimum: 0
                                                                                                            x-kubernetes-validations:
                                                                                                            - rule: '!has(self.num) || self.num
                                                                                                                < 100'
                                                                                                              messageExpression: '''at the bottom:
                                                                                                                '' + (has(self.leaf) ? self.leaf
                                                                                                                : ''nothing'')'
                                                                                                          note:
                                                                                                            type: string
                                                                                                            default: n0
                                                                                                          list:
                                                                                                            type: array
                                                                                                            items:
                                                                                                              type: object
                                                                                                              properties:
                                                                                                                x:
                                                                                                                  type: string
                                                                                                                  default: y
                                                                                                      note:
                                                                                                        type: string
                                                                                                        default: n1
                                                                                                  note:
                                                                                                    type: string
                                                                                                    default: n2
                                                                                              note:
                                                                                                type: string
                                                                                                default: n3
                                                                                          note:
                                                                                            type: string
                                                                                            default: n4
                                                                                      note:
                                                                                        type: string
                                                                                        default: n5
                                                                                  note:
                                                                                    type: string
                                                                                    default: n6
                                                                                  list:
                                                                                    type: array
                                                                                    items:
                                                                                      type: object
                                                                                      properties:
                                                                                        x:
                                                                                          type: string
                                                                                          default: y
                                                                              note:
                                                                                type: string
                                                                                default: n7
                                                                          note:
                                                                            type: string
                                                                            default: n8
                                                                      note:
                                                                        type: string
                                                                        default: n9
                                                                  note:
                                                                    type: string
                                                                    default: n10
                                                              note:
                                                                type: string
                                                                default: n11
                                                          note:
                                                            type: string
                                                            default: n12
                                                          list:
                                                            type: array
                                                            items:
                                                              type: object
                                                              properties:
                                                                x:
                                                                  type: string
                                                                  default: y
                                                      note:
                                                        type: string
                                                        default: n13
                                                  note:
                                                    type: string
                                                    default: n14
                                              note:
                                                type: string
                                                default: n15
                                          note:
                                            type: string
                                            default: n16
                                      note:
                                        type: string
                                        default: n17
                                  note:
                                    type: string
                                    default: n18
                                  list:
                                    type: array
                                    items:
                                      type: object
                                      properties:
                                        x:
                                          type: string
                                          default: y
                              note:
                                type: string
                                default: n19
                          note:
                            type: string
                            default: n20
                      note:
                        type: string
                        default: n21
                  note:
                    type: string
                    default: n22
              note:
                type: string
                default: n23
