do: create
object:
  apiVersion: gitops.corpus.example/v1
  kind: Application
  metadata:
    name: types
    namespace: corpus
  spec:
    project: 1
    destination:
      server: https://kubernetes.default.svc
      namespace: x
    source:
      repoURL: true
      helm:
        valueFiles: a
        valuesObject: []
        skipCrds: 'yes'
    revisionHistoryLimit: ten
    info: {}
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Application.gitops.corpus.example "types" is invalid: [spec.info: Invalid value: "object": spec.info in body must be of type array:
      "object", spec.project: Invalid value: "integer": spec.project in body must be of type string: "integer", spec.revisionHistoryLimit: Invalid
      value: "string": spec.revisionHistoryLimit in body must be of type integer: "string", spec.source.helm.valuesObject: Invalid value: "array":
      spec.source.helm.valuesObject in body must be of type object: "array", spec.source.helm.skipCrds: Invalid value: "string": spec.source.helm.skipCrds
      in body must be of type boolean: "string", spec.source.helm.valueFiles: Invalid value: "string": spec.source.helm.valueFiles in body must
      be of type array: "string", spec.source.repoURL: Invalid value: "boolean": spec.source.repoURL in body must be of type string: "boolean"]'
    causes:
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "object": spec.info in body must be of type array: "object"'
      field: spec.info
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.project in body must be of type string: "integer"'
      field: spec.project
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.revisionHistoryLimit in body must be of type integer: "string"'
      field: spec.revisionHistoryLimit
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.source.helm.skipCrds in body must be of type boolean: "string"'
      field: spec.source.helm.skipCrds
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.source.helm.valueFiles in body must be of type array: "string"'
      field: spec.source.helm.valueFiles
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "array": spec.source.helm.valuesObject in body must be of type object: "array"'
      field: spec.source.helm.valuesObject
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "boolean": spec.source.repoURL in body must be of type string: "boolean"'
      field: spec.source.repoURL
