do: create
object:
  apiVersion: storage.corpus.example/v1
  kind: StorageCluster
  metadata:
    name: nested-maps
    namespace: corpus
  spec:
    labels:
      osd:
        a: 1
      mon: x
    resources:
      osd:
        limits:
          cpu: true
answer:
  code: 422
  status:
    reason: Invalid
    message: 'StorageCluster.storage.corpus.example "nested-maps" is invalid: [spec.resources.osd.limits.cpu: Invalid value: "boolean": spec.resources.osd.limits.cpu
      in body must be of type integer,string: "boolean", <nil>: Invalid value: "": "spec.resources.osd.limits.cpu" must validate at least one
      schema (anyOf), spec.resources.osd.limits.cpu: Invalid value: "boolean": spec.resources.osd.limits.cpu in body must be of type integer:
      "boolean", spec.labels.osd.a: Invalid value: "integer": spec.labels.osd.a in body must be of type string: "integer", spec.labels.mon: Invalid
      value: "string": spec.labels.mon in body must be of type object: "string", <nil>: Invalid value: null: some validation rules were not checked
      because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.resources.osd.limits.cpu" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.labels.mon in body must be of type object: "string"'
      field: spec.labels.mon
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.labels.osd.a in body must be of type string: "integer"'
      field: spec.labels.osd.a
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "boolean": spec.resources.osd.limits.cpu in body must be of type integer,string: "boolean"'
      field: spec.resources.osd.limits.cpu
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "boolean": spec.resources.osd.limits.cpu in body must be of type integer: "boolean"'
      field: spec.resources.osd.limits.cpu
