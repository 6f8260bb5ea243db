apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: combinations.logic.corpus.example
spec:
  group: logic.corpus.example
  scope: Namespaced
  names:
    kind: Combination
    plural: combinations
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
              any:
                type: object
                properties:
                  a:
                    type: integer
                  b:
                    type: string
                  c:
                    type: boolean
                anyOf:
                - required:
                  - a
                  properties:
                    a:
                      minimum: 5
                - required:
                  - b
                  properties:
                    b:
                      pattern: ^x
              all:
                type: integer
                allOf:
                - minimum: 3
                - maximum: 7
                - not:
                    enum:
                    - 5
              not:
                type: string
                not:
                  pattern: ^forbidden
              one:
                type: object
                properties:
                  kind:
                    type: string
                  x:
                    type: integer
                  y:
                    type: integer
                oneOf:
                - properties:
                    kind:
                      enum:
                      - X
                  required:
                  - x
                  not:
                    required:
                    - y
                - properties:
                    kind:
                      enum:
                      - Y
                  required:
                  - y
                  not:
                    required:
                    - x
              list:
                type: array
                items:
                  type: string
                  anyOf:
                  - format: ipv4
                  - format: hostname
                    minLength: 3
                maxItems: 5
              map:
                type: object
                additionalProperties:
                  type: number
                  oneOf:
                  - multipleOf: 2
                  - multipleOf: 3
              nested:
                type: object
                properties:
                  p:
                    type: object
                    properties:
                      q:
                        type: integer
                      r:
                        type: integer
                allOf:
                - properties:
                    p:
                      anyOf:
                      - required:
                        - q
                      - required:
                        - r
                - not:
                    properties:
                      p:
                        required:
                        - q
                        - r
                    required:
                    - p
              ios:
                x-kubernetes-int-or-string: true
                allOf:
                - anyOf:
                  - type: integer
                  - type: string
                - pattern: ^[0-9]+%?$
                - maximum: 100
              iosPlain:
                x-kubernetes-int-or-string: true
              enums:
                type: array
                items:
                  type: integer
                  enum:
                  - 1
                  - 2
                  - 3
                maxItems: 3
              enumObj:
                type: object
                properties:
                  a:
                    type: string
                enum:
                - a: x
                - a: y
              enumBool:
                type: boolean
                enum:
                - true
              enumNum:
                type: number
                enum:
                - 1.5
                - 2
