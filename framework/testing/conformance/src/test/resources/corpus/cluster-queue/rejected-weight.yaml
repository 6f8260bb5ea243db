before:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: weight
  spec: {}
do: merge
object:
  apiVersion: queue.corpus.example/v1
  kind: ClusterQueue
  metadata:
    name: weight
  spec:
    fairSharing:
      weight: true
    stopPolicy: Go
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterQueue.queue.corpus.example "weight" is invalid: [spec.fairSharing.weight: Invalid value: "boolean": spec.fairSharing.weight
      in body must be of type integer,string: "boolean", <nil>: Invalid value: "": "spec.fairSharing.weight" must validate at least one schema
      (anyOf), spec.fairSharing.weight: Invalid value: "boolean": spec.fairSharing.weight in body must be of type integer: "boolean", spec.stopPolicy:
      Unsupported value: "Go": supported values: "None", "Hold", "HoldAndDrain", <nil>: Invalid value: null: some validation rules were not checked
      because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "": "spec.fairSharing.weight" must validate at least one schema (anyOf)'
      field: <nil>
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "boolean": spec.fairSharing.weight in body must be of type integer,string: "boolean"'
      field: spec.fairSharing.weight
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "boolean": spec.fairSharing.weight in body must be of type integer: "boolean"'
      field: spec.fairSharing.weight
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "Go": supported values: "None", "Hold", "HoldAndDrain"'
      field: spec.stopPolicy
