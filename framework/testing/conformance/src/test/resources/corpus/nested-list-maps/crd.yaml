apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: pools.rules4.corpus.example
spec:
  group: rules4.corpus.example
  scope: Namespaced
  names:
    kind: Pool
    plural: pools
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
              pools:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                      maxLength: 32
                    region:
                      type: string
                      maxLength: 32
                    hosts:
                      type: array
                      items:
                        type: object
                        properties:
                          host:
                            type: string
                            maxLength: 32
                          weight:
                            type: integer
                            minimum: 0
                            x-kubernetes-validations:
                            - rule: self == oldSelf
                              message: weight of a host stays
                        required:
                        - host
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - host
                      maxItems: 10
                    labels:
                      type: object
                      additionalProperties:
                        type: string
                        maxLength: 32
                      maxProperties: 5
                      x-kubernetes-validations:
                      - rule: oldSelf.all(k, k in self)
                        message: labels stay
                  required:
                  - name
                  - region
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
                - region
                maxItems: 10
              matrix:
                type: array
                items:
                  type: array
                  items:
                    type: integer
                    minimum: 0
                    maximum: 9
                  maxItems: 4
                maxItems: 4
                x-kubernetes-validations:
                - rule: self.all(row, row.size() == self.size())
                  message: a square
              byZone:
                type: object
                additionalProperties:
                  type: array
                  items:
                    type: object
                    properties:
                      id:
                        type: string
                        maxLength: 16
                      tags:
                        type: array
                        items:
                          type: string
                          maxLength: 8
                        x-kubernetes-list-type: set
                        maxItems: 4
                    required:
                    - id
                  maxItems: 5
                maxProperties: 5
                x-kubernetes-validations:
                - rule: self.all(z, self[z].all(x, self[z].exists_one(y, y.id == x.id)))
                  message: ids of a zone are unique
              mapOfMaps:
                type: object
                additionalProperties:
                  type: object
                  additionalProperties:
                    type: object
                    additionalProperties:
                      type: integer
                      format: int32
                    maxProperties: 3
                  maxProperties: 3
                maxProperties: 3
