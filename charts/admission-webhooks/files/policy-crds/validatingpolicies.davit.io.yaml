apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: validatingpolicies.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: davit.io
  scope: Cluster
  names:
    kind: ValidatingPolicy
    plural: validatingpolicies
    singular: validatingpolicy
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - {name: Actions, type: string, jsonPath: .spec.validationActions}
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
    - {name: Message, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].message'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        description: A validating admission policy that the admission webhook service evaluates.
        type: object
        required: [spec]
        properties:
          # Unknown fields are kept, so that the status reports a misspelled one. Pruning it would change the meaning.
          spec:
            description: The fields of a ValidatingAdmissionPolicy, and validationActions and paramRef of its binding.
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              validationActions:
                description: Deny, Warn or Audit. Defaults to the service's default action.
                type: array
                items: {type: string}
              matchConstraints:
                description: The requests to which the policy applies, by resourceRules, excludeResourceRules, namespaceSelector and objectSelector.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              matchConditions:
                description: Named CEL expressions that must all be true for the policy to apply.
                type: array
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
              variables:
                description: Named CEL expressions that later ones can use as variables.NAME.
                type: array
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
              failurePolicy:
                description: Whether an error in an expression or parameter, or an outage of the webhook service, counts against the request (Fail, the default) or not (Ignore).
                type: string
              paramKind:
                description: The apiVersion and kind of the parameters.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              validations:
                description: CEL expressions that must be true, each with an optional message, messageExpression and reason.
                type: array
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
              auditAnnotations:
                description: Annotations for the audit event, each with a key and a valueExpression.
                type: array
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
              verifyImages:
                description: Requires a cosign signature by any one of the keys or identities for the images of pods. Replaces resourceRules, variables and validations.
                type: object
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  images:
                    description: Patterns for the registry and repository, such as ghcr.io/acme/*. Required.
                    type: array
                    items: {type: string}
                  excludeImages:
                    description: Patterns for images that need no signature.
                    type: array
                    items: {type: string}
                  publicKeys:
                    description: The trusted public keys, in PEM format.
                    type: array
                    items: {type: string}
                  keyless:
                    description: Trusts signatures with Fulcio certificates.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      trustedRoot:
                        description: The content of a Sigstore instance's trusted_root.json.
                        type: string
                      identities:
                        description: The trusted signers.
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          properties:
                            issuer:
                              description: The URL of the OIDC issuer.
                              type: string
                            subject:
                              description: The email address or URI in the certificate.
                              type: string
                            subjectRegExp:
                              description: An RE2 expression that must match the whole subject. Replaces subject.
                              type: string
                  pinDigest:
                    description: Whether to append the verified digest to each tag. Defaults to true if the action is Deny.
                    type: boolean
              paramRef:
                description: Selects the parameters, as in a binding.
                type: object
                x-kubernetes-preserve-unknown-fields: true
          status:
            description: Written by the admission webhook service.
            type: object
            default: {observedGeneration: -1}
            properties:
              observedGeneration: {type: integer, format: int64, description: The generation that the status describes.}
              conditions:
                description: Ready is true if the current spec is in effect. Stalled is true if it does not work.
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  type: object
                  required: [type, status]
                  properties:
                    type: {type: string}
                    status: {type: string}
                    reason: {type: string}
                    message: {type: string}
                    observedGeneration: {type: integer, format: int64}
                    lastTransitionTime: {type: string, format: date-time}
              lastValid:
                description: The generation, annotations and spec that remain in effect if a later edit is invalid.
                type: object
                x-kubernetes-preserve-unknown-fields: true
