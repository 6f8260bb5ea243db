do: create
object:
  apiVersion: policy.corpus.example/v1
  kind: ClusterPolicy
  metadata:
    name: enums
  spec:
    rules:
    - name: r
      match:
        any:
        - resources:
            operations:
            - READ
      validate:
        podSecurity:
          level: strong
    validationFailureAction: warn
    webhookTimeoutSeconds: 31
answer:
  code: 422
  status:
    reason: Invalid
    message: 'ClusterPolicy.policy.corpus.example "enums" is invalid: [spec.rules[0].match.any[0].resources.operations[0]: Unsupported value:
      "READ": supported values: "CREATE", "UPDATE", "DELETE", "CONNECT", spec.rules[0].validate.podSecurity.level: Unsupported value: "strong":
      supported values: "privileged", "baseline", "restricted", spec.validationFailureAction: Unsupported value: "warn": supported values: "audit",
      "enforce", "Audit", "Enforce", spec.webhookTimeoutSeconds: Invalid value: 31: spec.webhookTimeoutSeconds in body should be less than or
      equal to 30, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors
      to complete validation]'
    causes:
    - reason: FieldValueInvalid
      message: 'Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete
        validation'
      field: <nil>
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "READ": supported values: "CREATE", "UPDATE", "DELETE", "CONNECT"'
      field: spec.rules[0].match.any[0].resources.operations[0]
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "strong": supported values: "privileged", "baseline", "restricted"'
      field: spec.rules[0].validate.podSecurity.level
    - reason: FieldValueNotSupported
      message: 'Unsupported value: "warn": supported values: "audit", "enforce", "Audit", "Enforce"'
      field: spec.validationFailureAction
    - reason: FieldValueInvalid
      message: 'Invalid value: 31: spec.webhookTimeoutSeconds in body should be less than or equal to 30'
      field: spec.webhookTimeoutSeconds
