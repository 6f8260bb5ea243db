apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: policyexceptions.davit.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: davit.io
  scope: Cluster
  names:
    kind: PolicyException
    plural: policyexceptions
    singular: policyexception
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - {name: Policies, type: string, jsonPath: .spec.policies}
    - {name: Until, type: string, jsonPath: .spec.until}
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
    - {name: Message, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].message'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        description: Exempts objects from policies until a given date.
        type: object
        required: [spec]
        properties:
          # Unknown fields are kept, so that the status reports a misspelled one. Pruning it would change the meaning.
          spec:
            description: An object is exempt if it matches every field that is set.
            type: object
            x-kubernetes-preserve-unknown-fields: true
            properties:
              policies:
                description: The names of the validating and mutating policies.
                type: array
                items: {type: string}
              namespaces:
                description: The names of namespaces.
                type: array
                items: {type: string}
              names:
                description: The names of objects. A trailing * matches a prefix.
                type: array
                items: {type: string}
              kinds:
                description: Kinds, such as Deployment.
                type: array
                items: {type: string}
              namespaceSelector:
                description: A label selector for the namespace.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              objectSelector:
                description: A label selector for the object. Requires namespaces, names or a namespaceSelector.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              until:
                description: The last day in UTC, such as 2027-03-31, or a timestamp.
                type: string
              reason:
                description: Why the exception is needed.
                type: string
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
