apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusterpolicyreports.wgpolicyk8s.io
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    argocd.argoproj.io/compare-options: IgnoreExtraneous
spec:
  group: wgpolicyk8s.io
  scope: Cluster
  names:
    kind: ClusterPolicyReport
    plural: clusterpolicyreports
    singular: clusterpolicyreport
    shortNames: [cpolr]
  versions:
  - name: v1alpha2
    served: true
    storage: true
    additionalPrinterColumns:
    - {name: Pass, type: integer, jsonPath: .summary.pass}
    - {name: Fail, type: integer, jsonPath: .summary.fail}
    - {name: Warn, type: integer, jsonPath: .summary.warn}
    - {name: Skip, type: integer, jsonPath: .summary.skip}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      # Other policy engines write these reports too, with more fields.
      openAPIV3Schema:
        description: Policy results in the format of the Kubernetes Policy Working Group.
        type: object
        x-kubernetes-preserve-unknown-fields: true
