apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: readiness-probes
  annotations:
    kubernetes.io/description: Containers with ports must have a readiness probe, so that they receive no traffic before they are ready.
spec:
  matchConditions:
  # No update of a pod can cause a violation.
  - name: not-a-pod-update
    expression: oldObject == null || object.kind != 'Pod'
  validations:
  - forEach: variables.pod.containers
    require: >-
      !has(it.ports) || has(it.readinessProbe) || object.kind in ['Job', 'CronJob'] ||
      variables.pod.?restartPolicy.orValue('Always') != 'Always'
    message: each container with ports must have a readinessProbe
