apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mutatingpolicies.davit.io
  annotations:
    helm.sh/resource-policy: keep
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
              paramRef:
                description: Selects the parameters, as in a binding.
                type: object
                x-kubernetes-preserve-unknown-fields: true
          status:
            type: object
            properties:
              observedGeneration: {type: integer, format: int64}
              conditions:
                description: Ready is true if the current spec is in effect.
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
