about: A pattern that is none.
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
                  pattern: (?!a)
answer:
  code: 422
  status:
    reason: Invalid
    message: 'CustomResourceDefinition.apiextensions.k8s.io "refuseds.refused.corpus.example" is invalid: spec.validation.openAPIV3Schema.properties[spec].properties[a].pattern:
      Invalid value: "(?!a)": must be a valid regular expression, but isn''t: error parsing regexp: invalid or unsupported Perl syntax: `(?!`'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: "(?!a)": must be a valid regular expression, but isn''t: error parsing regexp: invalid or unsupported Perl syntax:
        `(?!`'
      field: spec.validation.openAPIV3Schema.properties[spec].properties[a].pattern
