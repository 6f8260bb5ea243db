apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: pod-security-restricted
  annotations:
    kubernetes.io/description: >-
      Pods must run with least privilege (Pod Security Standard "restricted", which includes "baseline").
# This extends the variables and validations of pod-security-baseline.
spec:
  variables:
  - name: isLinux
    expression: variables.pod.?os.?name.orValue('linux') != 'windows'
  validations:
  - forEach: variables.pod.?volumes.orValue([])
    require: >-
      has(it.configMap) || has(it.csi) || has(it.downwardAPI) || has(it.emptyDir) || has(it.ephemeral) || has(it.image) ||
      has(it.persistentVolumeClaim) || has(it.projected) || has(it.secret)
    message: >-
      volumes must be of type configMap, csi, downwardAPI, emptyDir, ephemeral, image, persistentVolumeClaim, projected or
      secret
    offender: "'volume ' + it.name"
    values:
    - it
  - require: "!it.?securityContext.?allowPrivilegeEscalation.orValue(true) || !variables.isLinux"
    message: each container must have securityContext.allowPrivilegeEscalation=false
  - forEach: variables.podAndContainers
    require: >-
      variables.hasOwnUsers ||
      it.?securityContext.?runAsNonRoot.orValue(!has(it.name) || variables.pod.?securityContext.?runAsNonRoot.orValue(false))
    message: the pod or each of its containers must have securityContext.runAsNonRoot=true
  - forEach: variables.podAndContainers
    require: it.?securityContext.?runAsUser.orValue(1) != 0 || variables.hasOwnUsers
    message: securityContext.runAsUser must not be 0
  - require: "!variables.hasOwnUsers || it.?securityContext.?procMount.orValue('Default') == 'Default'"
    message: securityContext.procMount must be Default, also with hostUsers=false
  - require: >-
      !variables.isLinux || it.?securityContext.?seccompProfile.?type.orValue(
      variables.pod.?securityContext.?seccompProfile.?type.orValue('')) in ['RuntimeDefault', 'Localhost']
    message: the pod or each of its containers must have a securityContext.seccompProfile.type of RuntimeDefault or Localhost
  - require: >-
      !variables.isLinux || ('ALL' in it.?securityContext.?capabilities.?drop.orValue([]) &&
      it.?securityContext.?capabilities.?add.orValue([]).all(a, a == 'NET_BIND_SERVICE'))
    message: each container must drop the capabilities ALL, and may add only NET_BIND_SERVICE
    values:
    - it.name
    - >-
      it.?securityContext.?capabilities.?add.orValue([]).filter(a, a != 'NET_BIND_SERVICE').map(a, 'adds ' + a) +
      ('ALL' in it.?securityContext.?capabilities.?drop.orValue([]) ? [] :
      ['keeps ALL'] + (variables.defaultCapabilities + ['NET_RAW']).filter(c,
      !(c in it.?securityContext.?capabilities.?drop.orValue([]))).map(c, 'keeps ' + c))
