apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bundles.templates.corpus.example
spec:
  group: templates.corpus.example
  scope: Cluster
  names:
    kind: Bundle
    plural: bundles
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
              raw:
                type: object
                x-kubernetes-embedded-resource: true
                x-kubernetes-preserve-unknown-fields: true
              strict:
                type: object
                x-kubernetes-embedded-resource: true
                properties:
                  apiVersion:
                    type: string
                  kind:
                    type: string
                    enum:
                    - ConfigMap
                    - Secret
                  metadata:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 10
                  data:
                    type: object
                    additionalProperties:
                      type: string
                x-kubernetes-validations:
                - rule: self.kind != 'Secret' || !has(self.data)
                  message: no data for a Secret
                - rule: self.apiVersion == 'v1'
                  message: core only
                - rule: '!has(self.metadata.name) || self.metadata.name != ''bad'''
                  message: bad name
              list:
                type: array
                items:
                  type: object
                  x-kubernetes-embedded-resource: true
                  x-kubernetes-preserve-unknown-fields: true
                maxItems: 5
              map:
                type: object
                additionalProperties:
                  type: object
                  x-kubernetes-embedded-resource: true
                  x-kubernetes-preserve-unknown-fields: true
              manifests:
                type: array
                items:
                  x-kubernetes-preserve-unknown-fields: true
                  type: object
              def_:
                type: object
                x-kubernetes-embedded-resource: true
                x-kubernetes-preserve-unknown-fields: true
                default:
                  apiVersion: v1
                  kind: ConfigMap
                  metadata:
                    name: x
        required:
        - spec
