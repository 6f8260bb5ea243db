apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: pod-security-baseline
  annotations:
    kubernetes.io/description: Prevents known privilege escalations (Pod Security Standard "baseline").
spec:
  variables:
  # The Kubernetes version of the standard to enforce.
  - name: minorVersion
    expression: "36"
  - name: hasOwnUsers
    expression: variables.minorVersion >= 35 && !variables.pod.?hostUsers.orValue(true)
  - name: annotations
    expression: >-
      (object.kind == 'Pod' ? dyn(object) : object.kind == 'CronJob' ? dyn(object).spec.jobTemplate.spec.template :
      dyn(object).spec.template).?metadata.?annotations.orValue({})
  - name: contexts
    expression: >-
      [variables.pod.?securityContext.orValue({})] + variables.containers.map(c, c.?securityContext.orValue({}))
  validations:
  - expression: >-
      !variables.pod.?hostNetwork.orValue(false) && !variables.pod.?hostPID.orValue(false) &&
      !variables.pod.?hostIPC.orValue(false)
    message: hostNetwork, hostPID and hostIPC must not be true
  - expression: variables.contexts.all(s, !s.?privileged.orValue(false))
    message: securityContext.privileged must not be true
  - expression: >-
      variables.contexts.all(s, s.?capabilities.?add.orValue([]).all(a, a in ['AUDIT_WRITE', 'CHOWN', 'DAC_OVERRIDE',
      'FOWNER', 'FSETID', 'KILL', 'MKNOD', 'NET_BIND_SERVICE', 'SETFCAP', 'SETGID', 'SETPCAP', 'SETUID', 'SYS_CHROOT']))
    message: securityContext.capabilities.add must not add capabilities beyond the default set
  - expression: variables.pod.?volumes.orValue([]).all(v, !has(v.hostPath))
    message: volumes must not be of type hostPath
  - expression: variables.containers.all(c, c.?ports.orValue([]).all(p, p.?hostPort.orValue(0) == 0))
    message: ports must not have a hostPort
  - expression: >-
      variables.contexts.all(s, s.?appArmorProfile.?type.orValue('RuntimeDefault') in ['RuntimeDefault', 'Localhost']) &&
      variables.annotations.all(a, !a.startsWith('container.apparmor.security.beta.kubernetes.io/') ||
      variables.annotations[a] in ['', 'runtime/default'] || variables.annotations[a].startsWith('localhost/'))
    message: securityContext.appArmorProfile.type must be RuntimeDefault or Localhost
  - expression: >-
      variables.contexts.all(s, s.?seLinuxOptions.?user.orValue('') == '' && s.?seLinuxOptions.?role.orValue('') == '' &&
      (s.?seLinuxOptions.?type.orValue('') in ['', 'container_t', 'container_init_t', 'container_kvm_t'] ||
      (variables.minorVersion >= 31 && s.seLinuxOptions.type == 'container_engine_t')))
    message: securityContext.seLinuxOptions must not set user or role, and type must be a container type
  - expression: variables.hasOwnUsers || variables.contexts.all(s, s.?procMount.orValue('Default') == 'Default')
    message: securityContext.procMount must be Default
  - expression: variables.contexts.all(s, s.?seccompProfile.?type.orValue('RuntimeDefault') != 'Unconfined')
    message: securityContext.seccompProfile.type must not be Unconfined
  - expression: variables.contexts.all(s, !s.?windowsOptions.?hostProcess.orValue(false))
    message: securityContext.windowsOptions.hostProcess must not be true
  - expression: >-
      variables.pod.?securityContext.?sysctls.orValue([]).all(s, s.name in ['kernel.shm_rmid_forced',
      'net.ipv4.ip_local_port_range', 'net.ipv4.ip_unprivileged_port_start', 'net.ipv4.ping_group_range',
      'net.ipv4.tcp_syncookies'] ||
      (variables.minorVersion >= 27 && s.name == 'net.ipv4.ip_local_reserved_ports') ||
      (variables.minorVersion >= 29 && s.name in ['net.ipv4.tcp_fin_timeout', 'net.ipv4.tcp_keepalive_intvl',
      'net.ipv4.tcp_keepalive_probes', 'net.ipv4.tcp_keepalive_time']) ||
      (variables.minorVersion >= 32 && s.name in ['net.ipv4.tcp_rmem', 'net.ipv4.tcp_wmem']))
    message: securityContext.sysctls must only contain safe sysctls
  - expression: >-
      variables.minorVersion < 34 ||
      variables.containers.all(c, [c.?livenessProbe, c.?readinessProbe, c.?startupProbe, c.?lifecycle.?postStart,
      c.?lifecycle.?preStop].all(h, h.?httpGet.?host.orValue('') == '' && h.?tcpSocket.?host.orValue('') == ''))
    message: probes and lifecycle hooks must not set a host
