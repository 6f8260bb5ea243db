apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
  name: backuplocations.davit.io
spec:
  group: davit.io
  names:
    kind: BackupLocation
    plural: backuplocations
    singular: backuplocation
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: '.status.conditions[?(@.type=="Ready")].status'
      name: Ready
      type: string
    - description: 'The server''s address. By default it is that of Amazon''s region.'
      jsonPath: .spec.s3.endpoint
      name: ENDPOINT
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              directory:
                description: A directory below the one that the operator keeps backups in, such as a mounted volume.
                properties:
                  path:
                    description: 'Relative, such as team-a.'
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                required:
                - path
                type: object
              encryption:
                description: 'What copies are encrypted with. By default the operator makes a key and keeps it in the Secret davit-backup-key of this namespace: save it elsewhere, too.'
                properties:
                  kms:
                    description: 'A plugin for Kubernetes'' KMS v2 API.'
                    properties:
                      endpoint:
                        description: 'Its socket, such as unix:///run/kms.sock.'
                        type: string
                        x-kubernetes-validations:
                        - message: must not be blank
                          rule: 'self.matches(''\\S'')'
                    required:
                    - endpoint
                    type: object
                  secretRef:
                    description: A Secret with key, 32 random bytes, or with password, any text of 12 characters or more.
                    properties:
                      name:
                        type: string
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'say where the key is: in a Secret or in a key management service'
                  rule: 'has(self.secretRef) != has(self.kms)'
              git:
                description: A Git repository that gets objects as plain YAML files. Secrets are left out.
                properties:
                  branch:
                    default: main
                    type: string
                  path:
                    description: The folder in the repository that gets the files.
                    type: string
                  secretRef:
                    description: A Secret with username and password, or a token as password.
                    properties:
                      name:
                        type: string
                    type: object
                  url:
                    description: 'Such as https://git.example.com/ops/cluster.git.'
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                required:
                - url
                type: object
              readOnly:
                description: 'If true, the location is used only for restores: nothing is written or deleted.'
                type: boolean
              s3:
                description: A bucket of Amazon S3 or of another server with its API.
                properties:
                  bucket:
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                  caBundle:
                    description: 'The certificates that the server''s is trusted by, as PEM.'
                    type: string
                  endpoint:
                    description: 'The server''s address. By default it is that of Amazon''s region.'
                    type: string
                  forcePathStyle:
                    description: 'Whether the bucket is part of the URL''s path instead of its host name. The default is true with an endpoint, and false without.'
                    type: boolean
                  prefix:
                    description: The beginning of all names in the bucket, such as clusters/west.
                    type: string
                  region:
                    description: By default us-east-1.
                    type: string
                  secretRef:
                    description: 'A Secret with accessKeyId, secretAccessKey and optionally sessionToken. By default credentials come from the operator''s environment.'
                    properties:
                      name:
                        type: string
                    type: object
                required:
                - bucket
                type: object
            type: object
            x-kubernetes-validations:
            - message: 'say where copies go: directory, s3 or git'
              rule: '[has(self.directory), has(self.s3), has(self.git)].filter(x, x).size() == 1'
            - message: a Git location cannot be read-only, because nothing is restored from it
              rule: '!has(self.git) || !has(self.readOnly) || !self.readOnly'
          status:
            properties:
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      type: string
                    message:
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      maxLength: 1024
                      minLength: 1
                      pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$'
                      type: string
                    status:
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      type: string
                    type:
                      maxLength: 316
                      pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$'
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              observedGeneration:
                format: int64
                type: integer
              runs:
                description: Runs that are there, of all Backups.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              storedBytes:
                description: The size of everything in the location, in bytes.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
