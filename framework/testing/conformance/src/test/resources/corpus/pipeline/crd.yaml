apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: pipelines.ci.corpus.example
spec:
  group: ci.corpus.example
  scope: Namespaced
  names:
    kind: Pipeline
    plural: pipelines
    categories:
    - ci-pipelines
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
              params:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    type:
                      type: string
                      enum:
                      - string
                      - array
                      - object
                      default: string
                    description:
                      type: string
                    default:
                      x-kubernetes-preserve-unknown-fields: true
                    properties:
                      type: object
                      additionalProperties:
                        type: object
                        properties:
                          type:
                            type: string
                            enum:
                            - string
                            default: string
                    enum:
                      type: array
                      items:
                        type: string
                  required:
                  - name
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              tasks:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                      maxLength: 63
                    taskRef:
                      type: object
                      properties:
                        name:
                          type: string
                        kind:
                          type: string
                          default: Task
                        resolver:
                          type: string
                        params:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              value:
                                x-kubernetes-preserve-unknown-fields: true
                            required:
                            - name
                            - value
                    taskSpec:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    runAfter:
                      type: array
                      items:
                        type: string
                        maxLength: 63
                      x-kubernetes-list-type: set
                      maxItems: 30
                    params:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                          value:
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - name
                        - value
                      x-kubernetes-list-type: atomic
                    when:
                      type: array
                      items:
                        type: object
                        properties:
                          input:
                            type: string
                          operator:
                            type: string
                          values:
                            type: array
                            items:
                              type: string
                          cel:
                            type: string
                    retries:
                      type: integer
                      minimum: 0
                    timeout:
                      type: string
                    matrix:
                      type: object
                      properties:
                        params:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              value:
                                x-kubernetes-preserve-unknown-fields: true
                            required:
                            - name
                            - value
                        include:
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                              params:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                    value:
                                      x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - name
                                  - value
                  required:
                  - name
                maxItems: 60
                x-kubernetes-validations:
                - rule: self.all(t, !has(t.runAfter) || t.runAfter.all(r, r != t.name))
                  message: no task runs after itself
              workspaces:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    optional:
                      type: boolean
                    mountPath:
                      type: string
                  required:
                  - name
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              results:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    type:
                      type: string
                    value:
                      x-kubernetes-preserve-unknown-fields: true
                    description:
                      type: string
                  required:
                  - name
                  - value
                x-kubernetes-list-type: atomic
              displayName:
                type: string
