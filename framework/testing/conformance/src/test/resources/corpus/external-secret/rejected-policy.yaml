before:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: policy
    namespace: corpus
  spec: {}
do: merge
object:
  apiVersion: secrets.corpus.example/v1
  kind: ExternalSecret
  metadata:
    name: policy
    namespace: corpus
  spec:
    target:
      creationPolicy: Mine
    refreshPolicy: ''
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ExternalSecret.secrets.corpus.example "policy" is invalid: [spec.refreshPolicy: Unsupported value: "": supported values: "CreatedOnce",
      "Periodic", "OnChange", spec.target.creationPolicy: Unsupported value: "Mine": supported values: "Owner", "Orphan", "Merge", "None"]'
    causes:
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "": supported values: "CreatedOnce", "Periodic", "OnChange"'
      field: spec.refreshPolicy
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Mine": supported values: "Owner", "Orphan", "Merge", "None"'
      field: spec.target.creationPolicy
