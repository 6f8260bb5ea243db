before:
  apiVersion: ci.corpus.example/v1
  kind: Pipeline
  metadata:
    name: param-type
    namespace: corpus
  spec: {}
do: merge
object:
  apiVersion: ci.corpus.example/v1
  kind: Pipeline
  metadata:
    name: param-type
    namespace: corpus
  spec:
    params:
    - name: a
      type: number
      properties:
        x:
          type: array
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Pipeline.ci.corpus.example "param-type" is invalid: [spec.params[0].properties.x.type: Unsupported value: "array": supported values:
      "string", spec.params[0].type: Unsupported value: "number": supported values: "string", "array", "object", <nil>: Invalid value: null: some
      validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "array": supported values: "string"'
      field: spec.params[0].properties.x.type
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "number": supported values: "string", "array", "object"'
      field: spec.params[0].type
