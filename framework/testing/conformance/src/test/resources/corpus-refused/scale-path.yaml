definition:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata:
    name: refuseds.refused.corpus.example
  spec:
    group: refused.corpus.example
    scope: Namespaced
    names:
      kind: Refused
      plural: refuseds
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
                replicas:
                  type: integer
      subresources:
        scale:
          specReplicasPath: .spec.replicas
          statusReplicasPath: spec.x
          labelSelectorPath: .status[0].selector
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: [spec.subresources.scale.statusReplicasPath:
      Invalid value: "spec.x": must be a simple json path starting with ., spec.subresources.scale.labelSelectorPath: Invalid value: ".status[0].selector":
      should be a json path under either .spec or .status]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: ".status[0].selector": should be a json path under either .spec or .status'
      field: spec.subresources.scale.labelSelectorPath
    - reason: FieldValueInvalid
      message: 'Invalid value: "spec.x": must be a simple json path starting with .'
      field: spec.subresources.scale.statusReplicasPath
