apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: pod-security-restricted
  annotations:
    kubernetes.io/description: >-
      Pods must run with least privilege (the requirements of the Pod Security Standard "restricted" beyond pod-security-baseline).
spec:
  variables:
  # The Kubernetes version of the standard to enforce.
  - name: minorVersion
    expression: "36"
  - name: hasOwnUsers
    expression: variables.minorVersion >= 35 && !variables.pod.?hostUsers.orValue(true)
  - name: isLinux
    expression: variables.pod.?os.?name.orValue('linux') != 'windows'
  - name: contexts
    expression: variables.containers.map(c, c.?securityContext.orValue({}))
  validations:
  - expression: >-
      variables.pod.?volumes.orValue([]).all(v, has(v.configMap) || has(v.csi) || has(v.downwardAPI) || has(v.emptyDir) ||
      has(v.ephemeral) || has(v.image) || has(v.persistentVolumeClaim) || has(v.projected) || has(v.secret))
    message: >-
      volumes must be of type configMap, csi, downwardAPI, emptyDir, ephemeral, image, persistentVolumeClaim, projected or
      secret
  - expression: "!variables.isLinux || variables.contexts.all(s, !s.?allowPrivilegeEscalation.orValue(true))"
    message: each container must have securityContext.allowPrivilegeEscalation=false
  - expression: >-
      variables.hasOwnUsers || (variables.pod.?securityContext.?runAsNonRoot.orValue(true) &&
      variables.contexts.all(s, s.?runAsNonRoot.orValue(variables.pod.?securityContext.?runAsNonRoot.orValue(false))))
    message: the pod or each of its containers must have securityContext.runAsNonRoot=true
  - expression: >-
      variables.hasOwnUsers ||
      (variables.pod.?securityContext.?runAsUser.orValue(1) != 0 && variables.contexts.all(s, s.?runAsUser.orValue(1) != 0))
    message: securityContext.runAsUser must not be 0
  - expression: "!variables.hasOwnUsers || variables.contexts.all(s, s.?procMount.orValue('Default') == 'Default')"
    message: securityContext.procMount must be Default, also with hostUsers=false
  - expression: >-
      !variables.isLinux || variables.contexts.all(s, s.?seccompProfile.?type.orValue(
      variables.pod.?securityContext.?seccompProfile.?type.orValue('')) in ['RuntimeDefault', 'Localhost'])
    message: the pod or each of its containers must have a securityContext.seccompProfile.type of RuntimeDefault or Localhost
  - expression: >-
      !variables.isLinux || variables.contexts.all(s, 'ALL' in s.?capabilities.?drop.orValue([]) &&
      s.?capabilities.?add.orValue([]).all(a, a == 'NET_BIND_SERVICE'))
    message: each container must drop the capabilities ALL, and may add only NET_BIND_SERVICE
