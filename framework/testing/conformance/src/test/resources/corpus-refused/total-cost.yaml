about: Each rule is within its limit, all together are not.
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
                l0:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 300
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
                l1:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 290
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
                l2:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 280
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
                l3:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 270
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
                l4:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 260
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
                l5:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 250
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
                l6:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 240
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
                l7:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 230
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
                l8:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 220
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
                l9:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 210
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
                l10:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 200
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
                l11:
                  type: array
                  items:
                    type: string
                    maxLength: 1000
                  maxItems: 190
                  x-kubernetes-validations:
                  - rule: self.all(x, self.exists_one(y, x == y))
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: [spec.validation.openAPIV3Schema.properties[spec].properties[l8].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 2.0x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l11].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 1.458554x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l3].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 2.9x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l5].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 2.5x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l10].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 1.6x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l0].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 3.6x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l4].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 2.7x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l2].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 3.2x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l6].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 2.3x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l7].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 2.1x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l9].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 1.8x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l1].x-kubernetes-validations[0].rule:
      Forbidden: estimated rule cost exceeds budget by factor of 3.4x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength
      where arrays, maps, and strings are declared), spec.validation.openAPIV3Schema.properties[spec].properties[l0].x-kubernetes-validations[0].rule:
      Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema, spec.validation.openAPIV3Schema.properties[spec].properties[l1].x-kubernetes-validations[0].rule:
      Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema, spec.validation.openAPIV3Schema.properties[spec].properties[l2].x-kubernetes-validations[0].rule:
      Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema, spec.validation.openAPIV3Schema.properties[spec].properties[l3].x-kubernetes-validations[0].rule:
      Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema, spec.validation.openAPIV3Schema: Forbidden:
      x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of 3.0x (try simplifying the rule,
      or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)]'
    causes:
    - reason: FieldValueForbidden
      message: 'Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of 3.0x (try
        simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema
    - reason: FieldValueForbidden
      message: 'Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l0].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 3.6x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l0].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 1.6x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l10].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 1.458554x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l11].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l1].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 3.4x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l1].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l2].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 3.2x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l2].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l3].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 2.9x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l3].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 2.7x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l4].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 2.5x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l5].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 2.3x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l6].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 2.1x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l7].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 2.0x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l8].x-kubernetes-validations[0].rule
    - reason: FieldValueForbidden
      message: 'Forbidden: estimated rule cost exceeds budget by factor of 1.8x (try simplifying the rule, or adding maxItems, maxProperties,
        and maxLength where arrays, maps, and strings are declared)'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[l9].x-kubernetes-validations[0].rule
