do: create
object:
  apiVersion: generated.corpus.example/v1alpha1
  kind: Shipyard
  metadata:
    name: template-types
  spec:
    template:
      spec:
        containers:
        - name: 1
          ports:
          - containerPort: '80'
        hostNetwork: 'yes'
        nodeSelector:
          a: 1
answer:
  code: 422
  status:
    reason: Invalid
    message: 'Shipyard.generated.corpus.example "template-types" is invalid: [spec.template.spec.hostNetwork: Invalid value: "string": spec.template.spec.hostNetwork
      in body must be of type boolean: "string", spec.template.spec.nodeSelector.a: Invalid value: "integer": spec.template.spec.nodeSelector.a
      in body must be of type string: "integer", spec.template.spec.containers[0].name: Invalid value: "integer": spec.template.spec.containers[0].name
      in body must be of type string: "integer", spec.template.spec.containers[0].ports[0].containerPort: Invalid value: "string": spec.template.spec.containers[0].ports[0].containerPort
      in body must be of type integer: "string", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid;
      correct the existing errors to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.template.spec.containers[0].name in body must be of type string: "integer"'
      field: spec.template.spec.containers[0].name
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.template.spec.containers[0].ports[0].containerPort in body must be of type integer: "string"'
      field: spec.template.spec.containers[0].ports[0].containerPort
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "string": spec.template.spec.hostNetwork in body must be of type boolean: "string"'
      field: spec.template.spec.hostNetwork
    - reason: FieldValueTypeInvalid
      message: 'Invalid value: "integer": spec.template.spec.nodeSelector.a in body must be of type string: "integer"'
      field: spec.template.spec.nodeSelector.a
