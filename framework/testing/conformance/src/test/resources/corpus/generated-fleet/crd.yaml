apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: fleets.generated.corpus.example
spec:
  group: generated.corpus.example
  names:
    kind: Fleet
    categories:
    - harbour
    plural: fleets
    shortNames:
    - flt
    - fl
    singular: fleet
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    - description: Who commands.
      jsonPath: .spec.captain
      name: Captain
      priority: 0
      type: string
    - jsonPath: .status.atSea
      name: At sea
      priority: 1
      type: integer
    - format: date-time
      jsonPath: .status.since
      name: Since
      priority: 0
      type: string
    name: v1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              captain:
                description: Who commands.
                maxLength: 32
                minLength: 2
                type: string
              cargo:
                additionalProperties:
                  anyOf:
                  - type: integer
                  - type: string
                  x-kubernetes-int-or-string: true
                type: object
              crews:
                additionalProperties:
                  items:
                    properties:
                      name:
                        type: string
                      rank:
                        default: SAILOR
                        enum:
                        - MASTER
                        - MATE
                        - SAILOR
                        type: string
                    required:
                    - name
                    type: object
                  type: array
                type: object
              decks:
                items:
                  items:
                    type: integer
                  type: array
                type: array
              departs:
                format: date-time
                type: string
              engine:
                default: DIESEL
                enum:
                - DIESEL
                - STEAM
                - sail
                type: string
              extras:
                additionalProperties:
                  type: object
                type: object
                x-kubernetes-preserve-unknown-fields: true
              flag:
                maxLength: 2
                pattern: ^[A-Z]{2}$
                type: string
              fuel:
                anyOf:
                - type: integer
                - type: string
                x-kubernetes-int-or-string: true
              hulls:
                items:
                  properties:
                    compartments:
                      items:
                        properties:
                          doors:
                            items:
                              type: string
                            type: array
                          flooded:
                            default: false
                            type: boolean
                          number:
                            type: integer
                        required:
                        - number
                        type: object
                      type: array
                    length:
                      minimum: 1.0
                      type: integer
                    name:
                      type: string
                    width:
                      default: 1
                      minimum: 1.0
                      type: integer
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: a hull is longer than wide
                    rule: self.length > self.width
                maxItems: 5
                type: array
              if-late:
                type: boolean
              labels:
                additionalProperties:
                  pattern: ^[a-z]+$
                  type: string
                type: object
              load:
                exclusiveMaximum: true
                maximum: 1.0
                minimum: 0.0
                type: number
              maxShips:
                default: 10
                maximum: 1000.0
                type: integer
              maxUnavailable:
                anyOf:
                - type: integer
                - type: string
                x-kubernetes-int-or-string: true
              minShips:
                default: 1
                exclusiveMinimum: true
                minimum: 0.0
                type: integer
              ports:
                items:
                  type: string
                type: array
              remark:
                nullable: true
                type: string
              ships:
                default: 1
                maximum: 100.0
                minimum: 0.0
                type: integer
              stores:
                additionalProperties:
                  additionalProperties:
                    anyOf:
                    - type: integer
                    - type: string
                    x-kubernetes-int-or-string: true
                  type: object
                type: object
            required:
            - captain
            type: object
            x-kubernetes-validations:
            - fieldPath: .minShips
              message: minShips must not exceed maxShips
              reason: FieldValueInvalid
              rule: self.minShips <= self.maxShips
            - messageExpression: '''the flag stays '' + oldSelf.flag'
              rule: '!has(oldSelf.flag) || (has(self.flag) && self.flag == oldSelf.flag)'
          status:
            properties:
              atSea:
                type: integer
              selector:
                type: string
              since:
                type: string
            type: object
        type: object
    selectableFields:
    - jsonPath: .spec.captain
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.ships
        statusReplicasPath: .status.atSea
      status: {}
