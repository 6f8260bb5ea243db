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
                a:
                  type: object
                  properties:
                    b:
                      type: string
                l:
                  type: array
                  items:
                    type: string
                n:
                  type: number
      selectableFields:
      - jsonPath: .spec.a
      - jsonPath: .spec.l
      - jsonPath: .spec.n
      - jsonPath: .spec.nothing
      - jsonPath: metadata.name
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: [spec.selectableFields[0].jsonPath:
      Invalid value: ".spec.a": must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.,
      spec.selectableFields[1].jsonPath: Invalid value: ".spec.l": must point to a field of type string, boolean or integer. Enum string fields
      and strings with formats are allowed., spec.selectableFields[2].jsonPath: Invalid value: ".spec.n": must point to a field of type string,
      boolean or integer. Enum string fields and strings with formats are allowed., spec.selectableFields[3].jsonPath: Invalid value: ".spec.nothing":
      is an invalid path: does not refer to a valid field, spec.selectableFields[4].jsonPath: Invalid value: "metadata.name": is an invalid path:
      expected [ or . but got: metadata]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: ".spec.a": must point to a field of type string, boolean or integer. Enum string fields and strings with formats
        are allowed.'
      field: spec.selectableFields[0].jsonPath
    - reason: FieldValueInvalid
      message: 'Invalid value: ".spec.l": must point to a field of type string, boolean or integer. Enum string fields and strings with formats
        are allowed.'
      field: spec.selectableFields[1].jsonPath
    - reason: FieldValueInvalid
      message: 'Invalid value: ".spec.n": must point to a field of type string, boolean or integer. Enum string fields and strings with formats
        are allowed.'
      field: spec.selectableFields[2].jsonPath
    - reason: FieldValueInvalid
      message: 'Invalid value: ".spec.nothing": is an invalid path: does not refer to a valid field'
      field: spec.selectableFields[3].jsonPath
    - reason: FieldValueInvalid
      message: 'Invalid value: "metadata.name": is an invalid path: expected [ or . but got: metadata'
      field: spec.selectableFields[4].jsonPath
