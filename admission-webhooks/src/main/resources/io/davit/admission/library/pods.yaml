# The shared part of all pod policies, which match pods and every resource with a pod template.
# PolicySource describes the abbreviated validations.
matchConstraints:
  resourceRules:
  - apiGroups: [""]
    apiVersions: ["v1"]
    operations: ["CREATE", "UPDATE"]
    resources: ["pods", "pods/ephemeralcontainers", "replicationcontrollers"]
  - apiGroups: ["apps"]
    apiVersions: ["v1"]
    operations: ["CREATE", "UPDATE"]
    resources: ["deployments", "replicasets", "statefulsets", "daemonsets"]
  - apiGroups: ["batch"]
    apiVersions: ["v1"]
    operations: ["CREATE", "UPDATE"]
    resources: ["jobs", "cronjobs"]
# Objects that predate the policy can still be scaled, scheduled, relabelled and deleted.
matchConditions:
- name: describes-pods-anew
  expression: >-
    oldObject == null ||
    (object.kind == 'Pod' ? ['containers', 'initContainers', 'ephemeralContainers'].exists(f,
    dyn(object).spec[?f] != dyn(oldObject).spec[?f]) :
    object.kind == 'CronJob' ? dyn(object).spec.jobTemplate.spec.template != dyn(oldObject).spec.jobTemplate.spec.template :
    dyn(object).spec.?template != dyn(oldObject).spec.?template)
variables:
- name: pod
  expression: >-
    object.kind == 'Pod' ? dyn(object).spec :
    object.kind == 'CronJob' ? dyn(object).spec.jobTemplate.spec.template.spec :
    dyn(object).spec.template.spec
- name: containers
  expression: >-
    variables.pod.containers + variables.pod.?initContainers.orValue([]) + variables.pod.?ephemeralContainers.orValue([])
- name: podAndContainers
  expression: "[variables.pod] + variables.containers"
