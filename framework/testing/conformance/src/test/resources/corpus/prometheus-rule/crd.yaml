apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: prometheusrules.watching2.corpus.example
spec:
  group: watching2.corpus.example
  scope: Namespaced
  names:
    kind: PrometheusRule
    plural: prometheusrules
    shortNames:
    - promrule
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
              groups:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                    interval:
                      type: string
                      pattern: ^([0-9]+(ms|s|m|h))+$
                    limit:
                      type: integer
                    query_offset:
                      type: string
                    partial_response_strategy:
                      type: string
                      pattern: ^(?i)(abort|warn)?$
                    labels:
                      type: object
                      additionalProperties:
                        type: string
                    rules:
                      type: array
                      items:
                        type: object
                        properties:
                          record:
                            type: string
                          alert:
                            type: string
                          expr:
                            x-kubernetes-int-or-string: true
                            anyOf:
                            - type: integer
                            - type: string
                          for:
                            type: string
                            pattern: ^([0-9]+(ms|s|m|h))+$
                          keep_firing_for:
                            type: string
                            minLength: 1
                          labels:
                            type: object
                            additionalProperties:
                              type: string
                          annotations:
                            type: object
                            additionalProperties:
                              type: string
                        required:
                        - expr
                        oneOf:
                        - required:
                          - record
                        - required:
                          - alert
                  required:
                  - name
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
        required:
        - spec
