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
  - name: defaultCapabilities
    expression: >-
      ['AUDIT_WRITE', 'CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'FSETID', 'KILL', 'MKNOD', 'NET_BIND_SERVICE', 'SETFCAP', 'SETGID',
      'SETPCAP', 'SETUID', 'SYS_CHROOT']
  - name: annotations
    expression: >-
      (object.kind == 'Pod' ? dyn(object) : object.kind == 'CronJob' ? dyn(object).spec.jobTemplate.spec.template :
      dyn(object).spec.template).?metadata.?annotations.orValue({})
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
  - require: it.?securityContext.?capabilities.?add.orValue([]).all(a, a in variables.defaultCapabilities)
    message: securityContext.capabilities.add must not add capabilities beyond the default set
    values:
    - it.name
    - it.securityContext.capabilities.add.filter(a, !(a in variables.defaultCapabilities))
  - forEach: variables.podAndContainers
    require: it.?securityContext.?appArmorProfile.?type.orValue('RuntimeDefault') in ['RuntimeDefault', 'Localhost']
    message: securityContext.appArmorProfile.type must be RuntimeDefault or Localhost
  - forEach: variables.annotations
    require: >-
      !it.startsWith('container.apparmor.security.beta.kubernetes.io/') ||
      variables.annotations[it] in ['', 'runtime/default'] || variables.annotations[it].startsWith('localhost/')
    message: AppArmor annotations must be runtime/default or start with localhost/
    offender: it
    values:
    - it
    - variables.annotations[it]
  - forEach: variables.podAndContainers
    require: >-
      !it.?securityContext.?seLinuxOptions.hasValue() || [it.securityContext.seLinuxOptions].all(s,
      s.?user.orValue('') == '' && s.?role.orValue('') == '' &&
      (s.?type.orValue('') in ['', 'container_t', 'container_init_t', 'container_kvm_t'] ||
      (variables.minorVersion >= 31 && s.type == 'container_engine_t')))
    message: securityContext.seLinuxOptions must not set user or role, and type must be a container type
    values:
    - it.?name.orValue('the pod')
    - >-
      ['user', 'role', 'type'].filter(f, it.securityContext.seLinuxOptions[?f].orValue('') != '').map(f,
      f + ' ' + it.securityContext.seLinuxOptions[f])
  - require: it.?securityContext.?procMount.orValue('Default') == 'Default' || variables.hasOwnUsers
    message: securityContext.procMount must be Default
  - forEach: variables.podAndContainers
    require: it.?securityContext.?seccompProfile.?type.orValue('RuntimeDefault') != 'Unconfined'
    message: securityContext.seccompProfile.type must not be Unconfined
  - forEach: variables.podAndContainers
    require: "!it.?securityContext.?windowsOptions.?hostProcess.orValue(false)"
    message: securityContext.windowsOptions.hostProcess must not be true
  - forEach: variables.pod.?securityContext.?sysctls.orValue([])
    require: >-
      it.name in ['kernel.shm_rmid_forced', 'net.ipv4.ip_local_port_range', 'net.ipv4.ip_unprivileged_port_start',
      'net.ipv4.ping_group_range', 'net.ipv4.tcp_syncookies'] ||
      (variables.minorVersion >= 27 && it.name == 'net.ipv4.ip_local_reserved_ports') ||
      (variables.minorVersion >= 29 && it.name in ['net.ipv4.tcp_fin_timeout', 'net.ipv4.tcp_keepalive_intvl',
      'net.ipv4.tcp_keepalive_probes', 'net.ipv4.tcp_keepalive_time']) ||
      (variables.minorVersion >= 32 && it.name in ['net.ipv4.tcp_rmem', 'net.ipv4.tcp_wmem']) ||
      (variables.minorVersion >= 37 && it.name in ['net.ipv4.tcp_notsent_lowat', 'net.ipv4.tcp_slow_start_after_idle'])
    message: securityContext.sysctls must only contain safe sysctls
    offender: it.name
    values:
    - it.name
    - it.value
  - require: >-
      variables.minorVersion < 34 ||
      [it.?livenessProbe, it.?readinessProbe, it.?startupProbe, it.?lifecycle.?postStart, it.?lifecycle.?preStop].all(h,
      h.?httpGet.?host.orValue('') == '' && h.?tcpSocket.?host.orValue('') == '')
    message: probes and lifecycle hooks must not set a host
    values:
    - it.name
    - >-
      [?it.?livenessProbe, ?it.?readinessProbe, ?it.?startupProbe, ?it.?lifecycle.?postStart, ?it.?lifecycle.?preStop].map(h,
      h.?httpGet.?host.orValue(h.?tcpSocket.?host.orValue(''))).filter(host, host != '')
