apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: host-access
  annotations:
    kubernetes.io/description: >-
      Pods must not use host namespaces, paths or ports (a subset of pod-security-baseline, to enforce first).
spec:
  validations:
  - expression: >-
      !variables.pod.?hostNetwork.orValue(false) && !variables.pod.?hostPID.orValue(false) &&
      !variables.pod.?hostIPC.orValue(false)
    message: hostNetwork, hostPID and hostIPC must not be true
  - forEach: variables.pod.?volumes.orValue([])
    require: "!has(it.hostPath)"
    message: volumes must not be of type hostPath
    offender: "'volume ' + it.name"
  - require: it.?ports.orValue([]).all(p, p.?hostPort.orValue(0) == 0)
    message: ports must not have a hostPort
  - require: "!it.?securityContext.?privileged.orValue(false)"
    message: securityContext.privileged must not be true
