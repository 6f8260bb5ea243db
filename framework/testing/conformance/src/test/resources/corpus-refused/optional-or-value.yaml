about: What an optional holds is taken to be without bound.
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
                  type: string
                  maxLength: 8
                b:
                  type: string
                  maxLength: 8
              x-kubernetes-validations:
              - rule: self.?a.orValue('x') != self.?b.orValue('y')
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: [spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties,
      and maxLength where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule:
      Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema, spec.validation.openAPIV3Schema: Forbidden:
      x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x (try simplifying
      the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)]'
    causes:
    - reason: FieldValueForbidden
      message: 'Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than
        100x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema
    - reason: FieldValueForbidden
      message: 'Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema'
      field: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of more than 100x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule
