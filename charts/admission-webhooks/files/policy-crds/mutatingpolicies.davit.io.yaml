apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mutatingpolicies.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: davit.io
  scope: Cluster
  names:
    kind: MutatingPolicy
    plural: mutatingpolicies
    singular: mutatingpolicy
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
    - {name: Message, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].message'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        description: A mutating admission policy that the admission webhook service evaluates.
        type: object
        required: [spec]
        properties:
          # Unknown fields are kept, so that the status reports a misspelled one. Pruning it would change the meaning.
          spec:
            description: The fields of a MutatingAdmissionPolicy, and paramRef of its binding.
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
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
              mutations:
                description: The changes, in order, each with a patchType and an applyConfiguration or jsonPatch expression.
                type: array
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
              reinvocationPolicy:
                description: Whether the policy runs again after later mutations (IfNeeded) or not (Never). Required.
                type: string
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
