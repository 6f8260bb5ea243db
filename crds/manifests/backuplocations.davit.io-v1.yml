# Made from classes by Davit: change those.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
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
    - description: The URL of the S3 server. Defaults to the Amazon S3 endpoint of the region.
      jsonPath: .spec.s3.endpoint
      name: ENDPOINT
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1
    schema:
      openAPIV3Schema:
        description: A storage location for backups, and its encryption key.
        properties:
          spec:
            description: The desired state.
            properties:
              azure:
                description: Stores backups in a container of Azure Blob Storage.
                properties:
                  account:
                    description: The name of the storage account.
                    pattern: '^[a-z0-9]{3,24}$'
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                  caBundle:
                    description: PEM-encoded CA certificates to trust in addition to the public ones.
                    type: string
                  container:
                    description: The name of the container.
                    pattern: '^[a-z0-9][-a-z0-9]{1,61}[a-z0-9]$'
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                  endpoint:
                    description: 'The URL of the account''s Blob service. Defaults to https://ACCOUNT.blob.core.windows.net.'
                    type: string
                  prefix:
                    description: The prefix of all blob names in the container, such as clusters/west.
                    type: string
                  secretRef:
                    description: 'A Secret in this namespace with the key accountKey, the key sasToken, or the keys tenantId, clientId and clientSecret. Defaults to the operator''s workload identity.'
                    properties:
                      name:
                        type: string
                    type: object
                required:
                - account
                - container
                type: object
              directory:
                description: 'Stores backups in a subdirectory of the operator''s backup directory, which is typically a mounted volume.'
                properties:
                  path:
                    description: 'The path relative to the operator''s backup directory, such as team-a.'
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                required:
                - path
                type: object
              encryption:
                description: The key that encrypts the backups. Defaults to the Secret davit-backup-key in this namespace, which you create from a key that you keep outside the cluster. The operator generates that Secret only for a directory.
                properties:
                  kms:
                    description: A key management service, accessed through a Kubernetes KMS v2 plugin. Mutually exclusive with secretRef.
                    properties:
                      endpoint:
                        description: 'The socket of the KMS plugin, such as unix:///run/kms.sock.'
                        type: string
                        x-kubernetes-validations:
                        - message: must not be blank
                          rule: 'self.matches(''\\S'')'
                    required:
                    - endpoint
                    type: object
                  previousSecretRef:
                    description: A Secret in this namespace with the key to rotate away from. Once the location is Ready, that key no longer opens it, and this field can be removed. A bucket with versioning keeps its file as a noncurrent version.
                    properties:
                      name:
                        type: string
                    type: object
                  secretRef:
                    description: A Secret in this namespace that contains either key (32 random bytes) or password (at least 12 characters). Mutually exclusive with kms.
                    properties:
                      name:
                        type: string
                    type: object
                type: object
                x-kubernetes-validations:
                - message: specify exactly one of secretRef and kms
                  rule: 'has(self.secretRef) != has(self.kms)'
              gcs:
                description: Stores backups in a bucket of Google Cloud Storage.
                properties:
                  bucket:
                    description: The name of the bucket.
                    pattern: '^[a-z0-9][-a-z0-9_.]{1,220}[a-z0-9]$'
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                  caBundle:
                    description: PEM-encoded CA certificates to trust in addition to the public ones.
                    type: string
                  endpoint:
                    description: 'The URL of the service. Defaults to https://storage.googleapis.com.'
                    type: string
                  prefix:
                    description: The prefix of all object names in the bucket, such as clusters/west.
                    type: string
                  secretRef:
                    description: 'A Secret in this namespace whose key serviceAccountKey contains the JSON key of a service account. Defaults to the operator''s workload identity.'
                    properties:
                      name:
                        type: string
                    type: object
                required:
                - bucket
                type: object
              git:
                description: Exports objects to a Git repository as plain YAML files. Secrets are omitted.
                properties:
                  branch:
                    default: main
                    description: The branch to push to.
                    type: string
                  path:
                    description: The directory in the repository to write the files to. Defaults to the root.
                    type: string
                  secretRef:
                    description: A Secret in this namespace with the keys username and password. The password can be an access token.
                    properties:
                      name:
                        type: string
                    type: object
                  url:
                    description: 'The URL of the repository, such as https://git.example.com/ops/cluster.git.'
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
                description: Stores backups in a bucket of Amazon S3 or an S3-compatible server.
                properties:
                  asOf:
                    description: Reads a bucket with versioning as it was at this time, such as before its files were deleted or overwritten. Requires readOnly.
                    format: date-time
                    type: string
                  bucket:
                    description: The name of the bucket.
                    type: string
                    x-kubernetes-validations:
                    - message: must not be blank
                      rule: 'self.matches(''\\S'')'
                  caBundle:
                    description: 'PEM-encoded CA certificates used to verify the server''s certificate.'
                    type: string
                  endpoint:
                    description: The URL of the S3 server. Defaults to the Amazon S3 endpoint of the region.
                    type: string
                  forcePathStyle:
                    description: Whether to use path-style instead of virtual-hosted-style URLs. Defaults to true if endpoint is set, and to false otherwise.
                    type: boolean
                  kmsKeyId:
                    description: The ID, ARN or alias of the key for SSE-KMS. Defaults to the AWS managed key.
                    pattern: '^[!-~]+$'
                    type: string
                  prefix:
                    description: The prefix of all object keys in the bucket, such as clusters/west.
                    type: string
                  region:
                    description: 'The region of the bucket. Defaults to the operator''s AWS_REGION, or to us-east-1.'
                    type: string
                  secretRef:
                    description: 'A Secret in this namespace with the keys accessKeyId, secretAccessKey and optionally sessionToken. Defaults to the credentials in the operator''s environment.'
                    properties:
                      name:
                        type: string
                    type: object
                  serverSideEncryption:
                    description: 'The server-side encryption of new objects: AES256 (SSE-S3), aws:kms (SSE-KMS) or aws:kms:dsse. Defaults to the bucket''s setting.'
                    pattern: '^(?:^(AES256|aws:kms|aws:kms:dsse)$)$'
                    type: string
                  storageClass:
                    description: 'The storage class of new objects, such as STANDARD_IA. Archive classes are not allowed. Defaults to the server''s default class.'
                    maxLength: 63
                    pattern: '^[-A-Za-z0-9_]+$'
                    type: string
                required:
                - bucket
                type: object
                x-kubernetes-validations:
                - message: storageClass must allow immediate reads, as STANDARD_IA and GLACIER_IR do, because each run is read back
                  rule: '!has(self.storageClass) || !self.storageClass.matches(''(?i)^glacier$|archive'')'
                - message: 'kmsKeyId requires serverSideEncryption: aws:kms'
                  rule: '!has(self.kmsKeyId) || has(self.serverSideEncryption) && self.serverSideEncryption != ''AES256'''
            type: object
            x-kubernetes-validations:
            - message: specify exactly one of directory, s3, azure, gcs and git
              rule: '[has(self.directory), has(self.s3), has(self.azure), has(self.gcs), has(self.git)].filter(x, x).size() == 1'
            - message: a Git location cannot be read-only, because nothing is restored from it
              rule: '!has(self.git) || !has(self.readOnly) || !self.readOnly'
            - message: 's3.asOf requires readOnly: true'
              rule: '!has(self.s3) || !has(self.s3.asOf) || has(self.readOnly) && self.readOnly'
          status:
            default:
              observedGeneration: -1
            description: The observed state, written by the operator.
            properties:
              conditions:
                description: 'The latest observations of the resource''s state, one for each type.'
                items:
                  properties:
                    lastTransitionTime:
                      description: The time at which the status of the condition last changed.
                      format: date-time
                      type: string
                    message:
                      description: A human-readable explanation.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: The metadata.generation that this condition reflects.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: The cause of the last transition, in CamelCase.
                      maxLength: 1024
                      minLength: 1
                      pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$'
                      type: string
                    status:
                      description: Whether the condition holds.
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      type: string
                    type:
                      description: The name of the condition, such as Ready.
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
              deletesDenied:
                description: True if the storage denies deleting new files, or locks them. Expired runs are kept until it allows their deletion.
                type: boolean
              objectLock:
                description: The S3 Object Lock that new files get. It is Unknown if the credentials may not read locks. Reported only if versioned is true.
                enum:
                - Compliance
                - Governance
                - LegalHold
                - None
                - Unknown
                type: string
              observedGeneration:
                description: The metadata.generation that this status reflects.
                format: int64
                type: integer
              runs:
                description: The number of runs in the location, across all Backups.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              storedBytes:
                description: The total size of the data in the location, in bytes, without noncurrent versions.
                format: int64
                type: integer
              versioned:
                description: Whether the bucket keeps deleted and overwritten files as noncurrent versions. Reported only for a writable location in S3.
                type: boolean
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
