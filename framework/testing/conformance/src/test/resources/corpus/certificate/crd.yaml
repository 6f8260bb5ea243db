apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: certificates.pki.corpus.example
spec:
  group: pki.corpus.example
  scope: Namespaced
  names:
    kind: Certificate
    plural: certificates
    shortNames:
    - cert
    - certs
    categories:
    - pki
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
              secretName:
                type: string
                minLength: 1
                description: The secret that receives the key pair.
              commonName:
                type: string
                maxLength: 64
              dnsNames:
                type: array
                items:
                  type: string
                  maxLength: 253
                maxItems: 100
                x-kubernetes-list-type: atomic
              ipAddresses:
                type: array
                items:
                  type: string
                  maxLength: 45
                maxItems: 20
                x-kubernetes-list-type: atomic
              uris:
                type: array
                items:
                  type: string
                  format: uri
                maxItems: 20
              duration:
                type: string
                format: duration
              renewBefore:
                type: string
                format: duration
              renewBeforePercentage:
                type: integer
                format: int32
                minimum: 1
                maximum: 99
              isCA:
                type: boolean
                default: false
              usages:
                type: array
                items:
                  type: string
                  enum:
                  - signing
                  - digital signature
                  - key encipherment
                  - server auth
                  - client auth
                  - cert sign
                x-kubernetes-list-type: set
                maxItems: 10
                default:
                - digital signature
                - key encipherment
              issuerRef:
                type: object
                properties:
                  name:
                    type: string
                    minLength: 1
                  kind:
                    type: string
                    enum:
                    - Issuer
                    - ClusterIssuer
                    default: Issuer
                  group:
                    type: string
                    default: pki.corpus.example
                required:
                - name
              privateKey:
                type: object
                properties:
                  algorithm:
                    type: string
                    enum:
                    - RSA
                    - ECDSA
                    - Ed25519
                    default: RSA
                  size:
                    type: integer
                    minimum: 0
                    maximum: 8192
                  encoding:
                    type: string
                    enum:
                    - PKCS1
                    - PKCS8
                    default: PKCS1
                  rotationPolicy:
                    type: string
                    enum:
                    - Never
                    - Always
                    default: Always
                x-kubernetes-validations:
                - rule: self.algorithm != 'RSA' || !has(self.size) || self.size in [2048, 3072, 4096, 8192]
                  message: an RSA key has 2048, 3072, 4096 or 8192 bits
                  fieldPath: .size
                - rule: self.algorithm != 'ECDSA' || !has(self.size) || self.size in [256, 384, 521]
                  messageExpression: '''an '' + self.algorithm + '' key has 256, 384 or 521 bits'''
                  fieldPath: .size
                  reason: FieldValueInvalid
                default: {}
              keystores:
                type: object
                properties:
                  jks:
                    type: object
                    properties:
                      create:
                        type: boolean
                      passwordSecretRef:
                        type: object
                        properties:
                          name:
                            type: string
                          key:
                            type: string
                          optional:
                            type: boolean
                        required:
                        - key
                        x-kubernetes-map-type: atomic
                    required:
                    - create
                    - passwordSecretRef
                  pkcs12:
                    type: object
                    properties:
                      create:
                        type: boolean
                      profile:
                        type: string
                        enum:
                        - Legacy
                        - Modern
                      passwordSecretRef:
                        type: object
                        properties:
                          name:
                            type: string
                          key:
                            type: string
                          optional:
                            type: boolean
                        required:
                        - key
                        x-kubernetes-map-type: atomic
                    required:
                    - create
              additionalOutputFormats:
                type: array
                items:
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                      - DER
                      - CombinedPEM
                  required:
                  - type
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - type
              subject:
                type: object
                properties:
                  organizations:
                    type: array
                    items:
                      type: string
                    maxItems: 8
                  countries:
                    type: array
                    items:
                      type: string
                      pattern: ^[A-Z]{2}$
                  serialNumber:
                    type: string
              secretTemplate:
                type: object
                properties:
                  labels:
                    type: object
                    additionalProperties:
                      type: string
                      maxLength: 63
                  annotations:
                    type: object
                    additionalProperties:
                      type: string
            required:
            - secretName
            - issuerRef
            x-kubernetes-validations:
            - rule: has(self.commonName) || (has(self.dnsNames) && size(self.dnsNames) > 0) || has(self.ipAddresses) || has(self.uris)
              message: a certificate needs a name
              reason: FieldValueRequired
            - rule: '!(has(self.renewBefore) && has(self.renewBeforePercentage))'
              message: renewBefore and renewBeforePercentage exclude each other
            - rule: '!has(self.duration) || !has(self.renewBefore) || self.renewBefore < self.duration'
              messageExpression: 'self.renewBefore > self.duration ? ''renewBefore must be shorter than duration'' : ''renewBefore must not equal
                duration'''
            - rule: '!has(self.ipAddresses) || self.ipAddresses.all(x, isIP(x))'
              message: each of ipAddresses is an IP address
              fieldPath: .ipAddresses
              reason: FieldValueInvalid
            - rule: self.issuerRef == oldSelf.issuerRef
              message: issuerRef is immutable
              fieldPath: .issuerRef
              reason: FieldValueForbidden
          status:
            type: object
            properties:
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
              notAfter:
                type: string
                format: date-time
              renewalTime:
                type: string
                format: date-time
              revision:
                type: integer
                minimum: 1
              failedIssuanceAttempts:
                type: integer
        required:
        - spec
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=="Ready")].status
    - name: Secret
      type: string
      jsonPath: .spec.secretName
    - name: Issuer
      type: string
      jsonPath: .spec.issuerRef.name
      priority: 1
    - name: Expires
      type: date
      jsonPath: .status.notAfter
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    selectableFields:
    - jsonPath: .spec.secretName
    - jsonPath: .spec.issuerRef.name
