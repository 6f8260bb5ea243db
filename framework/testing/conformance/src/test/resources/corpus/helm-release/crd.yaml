apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: helmreleases.releases.corpus.example
spec:
  group: releases.corpus.example
  scope: Namespaced
  names:
    kind: HelmRelease
    plural: helmreleases
    shortNames:
    - hr
  versions:
  - name: v2beta2
    served: true
    storage: false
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
              interval:
                type: string
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
              chart:
                type: object
                properties:
                  spec:
                    type: object
                    properties:
                      chart:
                        type: string
                        minLength: 1
                        maxLength: 2048
                      version:
                        type: string
                        default: '*'
                      sourceRef:
                        type: object
                        properties:
                          kind:
                            type: string
                            enum:
                            - HelmRepository
                            - GitRepository
                            - Bucket
                          name:
                            type: string
                            minLength: 1
                            maxLength: 253
                        required:
                        - name
                        - kind
                      reconcileStrategy:
                        type: string
                        enum:
                        - ChartVersion
                        - Revision
                        default: ChartVersion
                      valuesFiles:
                        type: array
                        items:
                          type: string
                    required:
                    - chart
                    - sourceRef
                  metadata:
                    type: object
                    properties:
                      labels:
                        type: object
                        additionalProperties:
                          type: string
                      annotations:
                        type: object
                        additionalProperties:
                          type: string
                required:
                - spec
              values:
                x-kubernetes-preserve-unknown-fields: true
              valuesFrom:
                type: array
                items:
                  type: object
                  properties:
                    kind:
                      type: string
                      enum:
                      - Secret
                      - ConfigMap
                    name:
                      type: string
                      minLength: 1
                      maxLength: 253
                    valuesKey:
                      type: string
                      maxLength: 253
                      pattern: ^[\-._a-zA-Z0-9]+$
                    targetPath:
                      type: string
                      maxLength: 250
                      pattern: ^([a-zA-Z0-9_\-.\\\/]|\[[0-9]{1,5}\])+$
                    optional:
                      type: boolean
                  required:
                  - kind
                  - name
              dependsOn:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    namespace:
                      type: string
                  required:
                  - name
              releaseName:
                type: string
                minLength: 1
                maxLength: 53
              targetNamespace:
                type: string
                minLength: 1
                maxLength: 63
              storageNamespace:
                type: string
                maxLength: 63
              suspend:
                type: boolean
              maxHistory:
                type: integer
              timeout:
                type: string
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
              install:
                type: object
                properties:
                  crds:
                    type: string
                    enum:
                    - Skip
                    - Create
                    - CreateReplace
                  remediation:
                    type: object
                    properties:
                      retries:
                        type: integer
                      ignoreTestFailures:
                        type: boolean
                  replace:
                    type: boolean
                  createNamespace:
                    type: boolean
              upgrade:
                type: object
                properties:
                  force:
                    type: boolean
                  remediation:
                    type: object
                    properties:
                      retries:
                        type: integer
                      strategy:
                        type: string
                        enum:
                        - rollback
                        - uninstall
            required:
            - interval
            x-kubernetes-validations:
            - rule: has(self.chart)
              message: chart must be set
          status:
            type: object
            properties:
              observedGeneration:
                type: integer
                format: int64
              history:
                type: array
                items:
                  type: object
                  properties:
                    digest:
                      type: string
                    name:
                      type: string
                    namespace:
                      type: string
                    version:
                      type: integer
                    status:
                      type: string
                    firstDeployed:
                      type: string
                      format: date-time
                  required:
                  - digest
                  - name
                  - version
              conditions:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                      maxLength: 316
                      pattern: ^[A-Za-z][A-Za-z0-9_./-]*$
                    status:
                      type: string
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                    reason:
                      type: string
                      minLength: 1
                      maxLength: 1024
                    message:
                      type: string
                      maxLength: 32768
                    lastTransitionTime:
                      type: string
                      format: date-time
                    observedGeneration:
                      type: integer
                      format: int64
                      minimum: 0
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
            default:
              observedGeneration: -1
    deprecated: true
    deprecationWarning: v2beta2 HelmRelease is deprecated, upgrade to v2
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].status
  - name: v2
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
              interval:
                type: string
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
              chartRef:
                type: object
                properties:
                  kind:
                    type: string
                    enum:
                    - OCIRepository
                    - HelmChart
                  name:
                    type: string
                    minLength: 1
                    maxLength: 253
                  namespace:
                    type: string
                    minLength: 1
                required:
                - kind
                - name
              chart:
                type: object
                properties:
                  spec:
                    type: object
                    properties:
                      chart:
                        type: string
                        minLength: 1
                        maxLength: 2048
                      version:
                        type: string
                        default: '*'
                      sourceRef:
                        type: object
                        properties:
                          kind:
                            type: string
                            enum:
                            - HelmRepository
                            - GitRepository
                            - Bucket
                          name:
                            type: string
                            minLength: 1
                            maxLength: 253
                        required:
                        - name
                        - kind
                      reconcileStrategy:
                        type: string
                        enum:
                        - ChartVersion
                        - Revision
                        default: ChartVersion
                      valuesFiles:
                        type: array
                        items:
                          type: string
                    required:
                    - chart
                    - sourceRef
                  metadata:
                    type: object
                    properties:
                      labels:
                        type: object
                        additionalProperties:
                          type: string
                      annotations:
                        type: object
                        additionalProperties:
                          type: string
                required:
                - spec
              values:
                x-kubernetes-preserve-unknown-fields: true
              valuesFrom:
                type: array
                items:
                  type: object
                  properties:
                    kind:
                      type: string
                      enum:
                      - Secret
                      - ConfigMap
                    name:
                      type: string
                      minLength: 1
                      maxLength: 253
                    valuesKey:
                      type: string
                      maxLength: 253
                      pattern: ^[\-._a-zA-Z0-9]+$
                    targetPath:
                      type: string
                      maxLength: 250
                      pattern: ^([a-zA-Z0-9_\-.\\\/]|\[[0-9]{1,5}\])+$
                    optional:
                      type: boolean
                  required:
                  - kind
                  - name
              dependsOn:
                type: array
                items:
                  type: object
                  properties:
                    name:
                      type: string
                    namespace:
                      type: string
                  required:
                  - name
              releaseName:
                type: string
                minLength: 1
                maxLength: 53
              targetNamespace:
                type: string
                minLength: 1
                maxLength: 63
              storageNamespace:
                type: string
                maxLength: 63
              suspend:
                type: boolean
              maxHistory:
                type: integer
              timeout:
                type: string
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
              install:
                type: object
                properties:
                  crds:
                    type: string
                    enum:
                    - Skip
                    - Create
                    - CreateReplace
                  remediation:
                    type: object
                    properties:
                      retries:
                        type: integer
                      ignoreTestFailures:
                        type: boolean
                  replace:
                    type: boolean
                  createNamespace:
                    type: boolean
              upgrade:
                type: object
                properties:
                  force:
                    type: boolean
                  remediation:
                    type: object
                    properties:
                      retries:
                        type: integer
                      strategy:
                        type: string
                        enum:
                        - rollback
                        - uninstall
            required:
            - interval
            x-kubernetes-validations:
            - rule: (has(self.chart) && !has(self.chartRef)) || (!has(self.chart) && has(self.chartRef))
              message: either chart or chartRef must be set
          status:
            type: object
            properties:
              observedGeneration:
                type: integer
                format: int64
              history:
                type: array
                items:
                  type: object
                  properties:
                    digest:
                      type: string
                    name:
                      type: string
                    namespace:
                      type: string
                    version:
                      type: integer
                    status:
                      type: string
                    firstDeployed:
                      type: string
                      format: date-time
                  required:
                  - digest
                  - name
                  - version
              conditions:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                      maxLength: 316
                      pattern: ^[A-Za-z][A-Za-z0-9_./-]*$
                    status:
                      type: string
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                    reason:
                      type: string
                      minLength: 1
                      maxLength: 1024
                    message:
                      type: string
                      maxLength: 32768
                    lastTransitionTime:
                      type: string
                      format: date-time
                    observedGeneration:
                      type: integer
                      format: int64
                      minimum: 0
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
            default:
              observedGeneration: -1
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].status
