apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: externalsecrets.secrets.corpus.example
spec:
  group: secrets.corpus.example
  scope: Namespaced
  names:
    kind: ExternalSecret
    plural: externalsecrets
    shortNames:
    - es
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
              refreshInterval:
                type: string
                default: 1h0m0s
              refreshPolicy:
                type: string
                enum:
                - CreatedOnce
                - Periodic
                - OnChange
              secretStoreRef:
                type: object
                properties:
                  name:
                    type: string
                    minLength: 1
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  kind:
                    type: string
                    enum:
                    - SecretStore
                    - ClusterSecretStore
              target:
                type: object
                properties:
                  name:
                    type: string
                    maxLength: 253
                  creationPolicy:
                    type: string
                    enum:
                    - Owner
                    - Orphan
                    - Merge
                    - None
                    default: Owner
                  deletionPolicy:
                    type: string
                    enum:
                    - Delete
                    - Merge
                    - Retain
                    default: Retain
                  immutable:
                    type: boolean
                  template:
                    type: object
                    properties:
                      type:
                        type: string
                      engineVersion:
                        type: string
                        enum:
                        - v2
                        default: v2
                      mergePolicy:
                        type: string
                        enum:
                        - Replace
                        - Merge
                        default: Replace
                      metadata:
                        type: object
                        properties:
                          annotations:
                            type: object
                            additionalProperties:
                              type: string
                          labels:
                            type: object
                            additionalProperties:
                              type: string
                      data:
                        type: object
                        additionalProperties:
                          type: string
                      templateFrom:
                        type: array
                        items:
                          type: object
                          properties:
                            configMap:
                              type: object
                              properties:
                                name:
                                  type: string
                                items:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                      templateAs:
                                        type: string
                                        enum:
                                        - Values
                                        - KeysAndValues
                                        default: Values
                                    required:
                                    - key
                              required:
                              - items
                              - name
                            literal:
                              type: string
                            target:
                              type: string
                              enum:
                              - Data
                              - Annotations
                              - Labels
                              default: Data
                    default: {}
                default:
                  creationPolicy: Owner
                  deletionPolicy: Retain
              data:
                type: array
                items:
                  type: object
                  properties:
                    secretKey:
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: ^[-._a-zA-Z0-9]+$
                    remoteRef:
                      type: object
                      properties:
                        key:
                          type: string
                        property:
                          type: string
                        version:
                          type: string
                        conversionStrategy:
                          type: string
                          enum:
                          - Default
                          - Unicode
                          default: Default
                        decodingStrategy:
                          type: string
                          enum:
                          - Auto
                          - Base64
                          - None
                          default: None
                        metadataPolicy:
                          type: string
                          enum:
                          - None
                          - Fetch
                          default: None
                      required:
                      - key
                    sourceRef:
                      type: object
                      properties:
                        storeRef:
                          type: object
                          properties:
                            name:
                              type: string
                            kind:
                              type: string
                        generatorRef:
                          type: object
                          properties:
                            kind:
                              type: string
                            name:
                              type: string
                          required:
                          - kind
                          - name
                      maxProperties: 1
                      minProperties: 1
                  required:
                  - remoteRef
                  - secretKey
              dataFrom:
                type: array
                items:
                  type: object
                  properties:
                    extract:
                      type: object
                      properties:
                        key:
                          type: string
                        decodingStrategy:
                          type: string
                          enum:
                          - Auto
                          - None
                          default: None
                      required:
                      - key
                    find:
                      type: object
                      properties:
                        name:
                          type: object
                          properties:
                            regexp:
                              type: string
                        path:
                          type: string
                        tags:
                          type: object
                          additionalProperties:
                            type: string
                    rewrite:
                      type: array
                      items:
                        type: object
                        properties:
                          regexp:
                            type: object
                            properties:
                              source:
                                type: string
                              target:
                                type: string
                            required:
                            - source
                            - target
                          transform:
                            type: object
                            properties:
                              template:
                                type: string
                            required:
                            - template
                        minProperties: 1
                        maxProperties: 1
                        oneOf:
                        - required:
                          - regexp
                        - required:
                          - transform
                    sourceRef:
                      type: object
                      properties:
                        generatorRef:
                          type: object
                          properties:
                            kind:
                              type: string
                            name:
                              type: string
                          required:
                          - kind
                          - name
                      maxProperties: 1
                      minProperties: 1
          status:
            type: object
            properties:
              binding:
                type: object
                properties:
                  name:
                    type: string
                    default: ''
                x-kubernetes-map-type: atomic
              refreshTime:
                type: string
                format: date-time
                nullable: true
              syncedResourceVersion:
                type: string
              conditions:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                    status:
                      type: string
                    reason:
                      type: string
                    lastTransitionTime:
                      type: string
                      format: date-time
                  required:
                  - status
                  - type
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Store
      type: string
      jsonPath: .spec.secretStoreRef.name
    - name: Refresh Interval
      type: string
      jsonPath: .spec.refreshInterval
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].status
    selectableFields:
    - jsonPath: .spec.secretStoreRef.name
    - jsonPath: .spec.secretStoreRef.kind
    - jsonPath: .spec.target.name
  - name: v1beta1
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
              refreshInterval:
                type: string
                default: 1h
              secretStoreRef:
                type: object
                properties:
                  name:
                    type: string
                  kind:
                    type: string
              target:
                type: object
                properties:
                  name:
                    type: string
                  creationPolicy:
                    type: string
                    enum:
                    - Owner
                    - Orphan
                    - Merge
                    - None
                    default: Owner
                default:
                  creationPolicy: Owner
              data:
                type: array
                items:
                  type: object
                  properties:
                    secretKey:
                      type: string
                    remoteRef:
                      type: object
                      properties:
                        key:
                          type: string
                      required:
                      - key
                  required:
                  - remoteRef
                  - secretKey
    deprecated: true
  - name: v1alpha1
    served: false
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
              x:
                type: string
