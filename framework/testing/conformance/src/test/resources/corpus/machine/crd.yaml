apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: machines.machines.corpus.example
spec:
  group: machines.corpus.example
  scope: Namespaced
  names:
    kind: Machine
    plural: machines
    shortNames:
    - ma
    categories:
    - cluster-api
    - all
  versions:
  - name: v1beta2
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
              clusterName:
                type: string
                minLength: 1
                maxLength: 63
              bootstrap:
                type: object
                properties:
                  configRef:
                    type: object
                    properties:
                      apiGroup:
                        type: string
                        minLength: 1
                        maxLength: 253
                      kind:
                        type: string
                        minLength: 1
                        maxLength: 63
                        pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
                      name:
                        type: string
                        minLength: 1
                        maxLength: 253
                    required:
                    - apiGroup
                    - kind
                    - name
                  dataSecretName:
                    type: string
                    maxLength: 253
                minProperties: 1
                x-kubernetes-validations:
                - rule: '!(has(self.configRef) && has(self.dataSecretName)) || has(self.configRef)'
                  message: a reference or a secret
              infrastructureRef:
                type: object
                properties:
                  apiGroup:
                    type: string
                    minLength: 1
                    maxLength: 253
                  kind:
                    type: string
                    minLength: 1
                    maxLength: 63
                  name:
                    type: string
                    minLength: 1
                    maxLength: 253
                required:
                - apiGroup
                - kind
                - name
              version:
                type: string
                maxLength: 256
                minLength: 1
              providerID:
                type: string
                maxLength: 512
              failureDomain:
                type: string
                maxLength: 256
              minReadySeconds:
                type: integer
                format: int32
                minimum: 0
              readinessGates:
                type: array
                items:
                  type: object
                  properties:
                    conditionType:
                      type: string
                      minLength: 1
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                    polarity:
                      type: string
                      enum:
                      - Positive
                      - Negative
                  required:
                  - conditionType
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - conditionType
                maxItems: 32
              deletion:
                type: object
                properties:
                  nodeDrainTimeoutSeconds:
                    type: integer
                    format: int32
                    minimum: 0
                  order:
                    type: string
                    enum:
                    - Random
                    - Newest
                    - Oldest
              taints:
                type: array
                items:
                  type: object
                  properties:
                    key:
                      type: string
                      minLength: 1
                      maxLength: 317
                      x-kubernetes-validations:
                      - rule: 'self.contains(''/'') ? !self.split(''/'')[0].endsWith(''kubernetes.io'') || self == ''node-role.kubernetes.io/control-plane''
                          : true'
                        message: that taint is not for machines
                    value:
                      type: string
                      maxLength: 63
                    effect:
                      type: string
                      enum:
                      - NoSchedule
                      - PreferNoSchedule
                      - NoExecute
                    propagation:
                      type: string
                      enum:
                      - Always
                      - OnInitialization
                  required:
                  - key
                  - effect
                  - propagation
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - key
                - effect
                maxItems: 64
            required:
            - bootstrap
            - clusterName
            - infrastructureRef
            x-kubernetes-validations:
            - rule: self.clusterName == oldSelf.clusterName
              message: clusterName is immutable
              reason: FieldValueForbidden
              fieldPath: .clusterName
            - rule: '!has(oldSelf.providerID) || (has(self.providerID) && self.providerID == oldSelf.providerID)'
              messageExpression: '''providerID was '' + oldSelf.providerID + '' and stays so'''
              fieldPath: .providerID
          status:
            type: object
            properties:
              phase:
                type: string
                enum:
                - Pending
                - Provisioning
                - Running
                - Deleting
              nodeRef:
                type: object
                properties:
                  name:
                    type: string
              addresses:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                      - Hostname
                      - ExternalIP
                      - InternalIP
                    address:
                      type: string
                      minLength: 1
                      maxLength: 256
                  required:
                  - type
                  - address
                x-kubernetes-list-type: atomic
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
              initialization:
                type: object
                properties:
                  infrastructureProvisioned:
                    type: boolean
                  bootstrapDataSecretCreated:
                    type: boolean
                minProperties: 1
            minProperties: 1
        required:
        - spec
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Cluster
      type: string
      jsonPath: .spec.clusterName
    - name: Node Name
      type: string
      jsonPath: .status.nodeRef.name
    - name: Provider ID
      type: string
      jsonPath: .spec.providerID
    - name: Phase
      type: string
      jsonPath: .status.phase
    - name: Version
      type: string
      jsonPath: .spec.version
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    selectableFields:
    - jsonPath: .spec.clusterName
    - jsonPath: .spec.providerID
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
              clusterName:
                type: string
                minLength: 1
                maxLength: 63
              bootstrap:
                type: object
                properties:
                  configRef:
                    type: object
                    properties:
                      apiGroup:
                        type: string
                        minLength: 1
                        maxLength: 253
                      kind:
                        type: string
                        minLength: 1
                        maxLength: 63
                        pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
                      name:
                        type: string
                        minLength: 1
                        maxLength: 253
                    required:
                    - apiGroup
                    - kind
                    - name
                  dataSecretName:
                    type: string
                    maxLength: 253
                minProperties: 1
                x-kubernetes-validations:
                - rule: '!(has(self.configRef) && has(self.dataSecretName)) || has(self.configRef)'
                  message: a reference or a secret
              infrastructureRef:
                type: object
                properties:
                  apiGroup:
                    type: string
                    minLength: 1
                    maxLength: 253
                  kind:
                    type: string
                    minLength: 1
                    maxLength: 63
                  name:
                    type: string
                    minLength: 1
                    maxLength: 253
                required:
                - apiGroup
                - kind
                - name
              version:
                type: string
                maxLength: 256
                minLength: 1
              providerID:
                type: string
                maxLength: 512
              failureDomain:
                type: string
                maxLength: 256
              minReadySeconds:
                type: integer
                format: int32
                minimum: 0
              readinessGates:
                type: array
                items:
                  type: object
                  properties:
                    conditionType:
                      type: string
                      minLength: 1
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                    polarity:
                      type: string
                      enum:
                      - Positive
                      - Negative
                  required:
                  - conditionType
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - conditionType
                maxItems: 32
              deletion:
                type: object
                properties:
                  nodeDrainTimeoutSeconds:
                    type: integer
                    format: int32
                    minimum: 0
                  order:
                    type: string
                    enum:
                    - Random
                    - Newest
                    - Oldest
              taints:
                type: array
                items:
                  type: object
                  properties:
                    key:
                      type: string
                      minLength: 1
                      maxLength: 317
                      x-kubernetes-validations:
                      - rule: 'self.contains(''/'') ? !self.split(''/'')[0].endsWith(''kubernetes.io'') || self == ''node-role.kubernetes.io/control-plane''
                          : true'
                        message: that taint is not for machines
                    value:
                      type: string
                      maxLength: 63
                    effect:
                      type: string
                      enum:
                      - NoSchedule
                      - PreferNoSchedule
                      - NoExecute
                    propagation:
                      type: string
                      enum:
                      - Always
                      - OnInitialization
                  required:
                  - key
                  - effect
                  - propagation
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - key
                - effect
                maxItems: 64
              nodeDrainTimeout:
                type: string
            required:
            - bootstrap
            - clusterName
            - infrastructureRef
            x-kubernetes-validations:
            - rule: self.clusterName == oldSelf.clusterName
              message: clusterName is immutable
              reason: FieldValueForbidden
              fieldPath: .clusterName
            - rule: '!has(oldSelf.providerID) || (has(self.providerID) && self.providerID == oldSelf.providerID)'
              messageExpression: '''providerID was '' + oldSelf.providerID + '' and stays so'''
              fieldPath: .providerID
          status:
            type: object
            properties:
              phase:
                type: string
                enum:
                - Pending
                - Provisioning
                - Running
                - Deleting
              nodeRef:
                type: object
                properties:
                  name:
                    type: string
              addresses:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                      - Hostname
                      - ExternalIP
                      - InternalIP
                    address:
                      type: string
                      minLength: 1
                      maxLength: 256
                  required:
                  - type
                  - address
                x-kubernetes-list-type: atomic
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
              initialization:
                type: object
                properties:
                  infrastructureProvisioned:
                    type: boolean
                  bootstrapDataSecretCreated:
                    type: boolean
                minProperties: 1
            minProperties: 1
        required:
        - spec
    deprecated: true
    subresources:
      status: {}
