apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: parcels.bench.davit.example
spec:
  group: bench.davit.example
  scope: Namespaced
  names: {plural: parcels, singular: parcel, kind: Parcel}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              address: {type: string}
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
