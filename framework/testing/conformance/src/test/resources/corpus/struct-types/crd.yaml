apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: structs.apply.corpus.example
spec:
  group: apply.corpus.example
  scope: Namespaced
  names:
    kind: Struct
    plural: structs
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
              atomicObj:
                type: object
                properties:
                  a:
                    type: string
                  b:
                    type: string
                x-kubernetes-map-type: atomic
              granularObj:
                type: object
                properties:
                  a:
                    type: string
                  b:
                    type: string
                x-kubernetes-map-type: granular
              atomicMap:
                type: object
                additionalProperties:
                  type: string
                x-kubernetes-map-type: atomic
              granularMap:
                type: object
                additionalProperties:
                  type: string
                x-kubernetes-map-type: granular
              plainMap:
                type: object
                additionalProperties:
                  type: object
                  properties:
                    x:
                      type: integer
                    y:
                      type: integer
              atomicList:
                type: array
                items:
                  type: object
                  properties:
                    k:
                      type: string
                    v:
                      type: string
                x-kubernetes-list-type: atomic
              setList:
                type: array
                items:
                  type: string
                x-kubernetes-list-type: set
              intSet:
                type: array
                items:
                  type: integer
                x-kubernetes-list-type: set
              atomicSet:
                type: array
                items:
                  type: object
                  properties:
                    a:
                      type: string
                    b:
                      type: string
                  x-kubernetes-map-type: atomic
                x-kubernetes-list-type: set
              plainList:
                type: array
                items:
                  type: string
              mapList:
                type: array
                items:
                  type: object
                  properties:
                    k:
                      type: string
                    v:
                      type: string
                    sub:
                      type: array
                      items:
                        type: object
                        properties:
                          id:
                            type: integer
                          w:
                            type: string
                        required:
                        - id
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                      - id
                  required:
                  - k
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - k
              twoKeys:
                type: array
                items:
                  type: object
                  properties:
                    p:
                      type: integer
                    q:
                      type: string
                      default: TCP
                    v:
                      type: string
                  required:
                  - p
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - p
                - q
              free:
                type: object
                x-kubernetes-preserve-unknown-fields: true
              embedded:
                type: object
                x-kubernetes-embedded-resource: true
                x-kubernetes-preserve-unknown-fields: true
