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
                maxLength: 5
                pattern: ^[a-z]*$
              level:
                type: integer
                minimum: 0
                maximum: 10
              kind:
                type: string
                enum:
                - A
                - B
              list:
                type: array
                items:
                  type: string
                  maxLength: 3
                maxItems: 3
              items:
                type: array
                items:
                  type: object
                  properties:
                    key:
                      type: string
                      maxLength: 20
                    value:
                      type: string
                      maxLength: 3
                      x-kubernetes-validations:
                      - rule: self != 'bad'
                        message: a bad value
                    n:
                      type: integer
                      maximum: 5
                  required:
                  - key
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - key
                maxItems: 20
              map:
                type: object
                additionalProperties:
                  type: string
                  maxLength: 3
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
                x-kubernetes-validations:
                - rule: self.min <= self.max
                  message: min exceeds max
              word:
                type: string
                maxLength: 20
                x-kubernetes-validations:
                - rule: self.startsWith('x')
                  message: begins with x
              fmt:
                type: string
                format: ipv4
              atomic:
                type: array
                items:
                  type: object
                  properties:
                    v:
                      type: string
                      maxLength: 3
                x-kubernetes-list-type: atomic
              set:
                type: array
                items:
                  type: string
                  maxLength: 3
                x-kubernetes-list-type: set
              optional:
                type: object
                properties:
                  x:
                    type: integer
                    minimum: 1
                minProperties: 1
              un:
                type: object
                properties:
                  a:
                    type: string
                  b:
                    type: string
                oneOf:
                - required:
                  - a
                - required:
                  - b
              other:
                type: string
                maxLength: 3
        x-kubernetes-validations:
        - rule: '!has(self.spec.other) || self.spec.other != ''no'''
          message: other is no
