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
    values:
    - >-
      ['hostNetwork', 'hostPID', 'hostIPC'].filter(f, variables.pod[?f].orValue(false))
  - forEach: variables.pod.?volumes.orValue([])
    require: "!has(it.hostPath)"
    message: volumes must not be of type hostPath
    offender: "'volume ' + it.name"
    values:
    - it.name
    - it.hostPath.path
  - require: it.?ports.orValue([]).all(p, p.?hostPort.orValue(0) == 0)
    message: ports must not have a hostPort
    values:
    - it.name
    - >-
      it.ports.filter(p, p.?hostPort.orValue(0) != 0).map(p,
      p.?hostIP.orValue('') + ':' + string(p.hostPort) + '/' + p.?protocol.orValue('TCP'))
  - require: "!it.?securityContext.?privileged.orValue(false)"
    message: securityContext.privileged must not be true
