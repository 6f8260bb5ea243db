apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ratchets.rules3.corpus.example
spec:
  group: rules3.corpus.example
  scope: Namespaced
  names:
    kind: Ratchet
    plural: ratchets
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
              name:
                type: string
              level:
                type: integer
              kind:
                type: string
              list:
                type: array
                items:
                  type: string
              items:
                type: array
                items:
                  type: object
                  properties:
                    key:
                      type: string
                    value:
                      type: string
                    n:
                      type: integer
                  required:
                  - key
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - key
              map:
                type: object
                additionalProperties:
                  type: string
              required:
                type: object
                properties:
                  a:
                    type: string
                  b:
                    type: string
              cross:
                type: object
                properties:
                  min:
                    type: integer
                  max:
                    type: integer
              word:
                type: string
              fmt:
                type: string
              atomic:
                type: array
                items:
                  type: object
                  properties:
                    v:
                      type: string
                x-kubernetes-list-type: atomic
              set:
                type: array
                items:
                  type: string
                x-kubernetes-list-type: set
              optional:
                type: object
                properties:
                  x:
                    type: integer
              un:
                type: object
                properties:
                  a:
                    type: string
                  b:
                    type: string
              other:
                type: string
