# The pods of KubeletComparisonIT. "expect" is a regular expression for the pod's final observation.
# The test supplies the image, mounts a host directory at /journal, and runs a container's "script" with sh.
# In a script, "note" writes to the pod's journal, and "idle" waits for SIGTERM.
# "then" is a kubectl command that runs once the pod is ready, or once its observation matches "when". Lines that match "ignore" are not compared.

termination-messages:
  expect: 'phase: Failed'
  spec:
    restartPolicy: Never
    containers:
      - {name: file, script: 'echo " padded " >/dev/termination-log'}
      - {name: tail, script: 'seq 200; printf end; exit 3', terminationMessagePolicy: FallbackToLogsOnError}
      - {name: long, script: 'seq 2000 >/dev/termination-log'}
      - {name: bytes, script: 'printf "caf\351\r\n\n"; head -c 40000 /dev/zero | tr "\0" x'}
missing-command:
  expect: 'phase: Failed'
  spec: {restartPolicy: Never, containers: [{name: c, command: [absent]}]}
restart-on-failure:
  ignore: /lastState/ # the kubelet loses it when it removes the old container
  expect: 'phase: Succeeded'
  spec:
    restartPolicy: OnFailure
    initContainers: [{name: init, script: note init}]
    containers: [{name: c, script: 'note run; [ $(grep -c run $JOURNAL) = 2 ]'}]
init-failure:
  expect: 'phase: Failed'
  spec:
    restartPolicy: Never
    initContainers:
      - {name: sidecar, restartPolicy: Always, script: idle, startupProbe: {exec: {command: [cat, /tmp/up]}, periodSeconds: 2, timeoutSeconds: 60, failureThreshold: 99}}
      - {name: init, script: exit 4}
    containers: [{name: c, script: note never}]
cannot-start:
  expect: 'non-root policy'
  spec:
    containers:
      - {name: image, image: 'absent:1', imagePullPolicy: Never}
      - {name: variable, envFrom: [{configMapRef: {name: absent}}]}
      - {name: root, securityContext: {runAsNonRoot: true, runAsUser: 0}}
unsafe-sysctl:
  expect: SysctlForbidden
  spec: {securityContext: {sysctls: [{name: kernel.msgmax, value: '9000'}]}, containers: [{name: c}]}
hosts-file:
  expect: 'phase: Succeeded'
  spec:
    restartPolicy: Never
    hostAliases: [{ip: 192.0.2.9, hostnames: [one, two]}]
    containers: [{name: c, script: 'sed "s/^10[.0-9]*/IP/" /etc/hosts'}]
hosts-file-of-node:
  expect: 'phase: Succeeded'
  spec: {restartPolicy: Never, hostNetwork: true, containers: [{name: c, script: cat /etc/hosts}]}

http-probes:
  expect: '(?s)ProbeWarning.*statuscode: 404'
  spec:
    containers:
      - name: server
        script: |
          mkdir -p /tmp/w/empty /tmp/w/full /tmp/w/cgi-bin; cd /tmp/w; echo ok >full/index.html
          printf '#!/bin/sh\nprintf "Status: 302 Found\\r\\nLocation: http://localhost:8080/\\r\\n\\r\\n"' >cgi-bin/away; chmod +x cgi-bin/away
          httpd -p 8080; idle
        readinessProbe: {httpGet: {port: 8080, path: /full}, periodSeconds: 5, timeoutSeconds: 60}
      - {name: redirect-to-404, script: idle, readinessProbe: {httpGet: {port: 8080, path: /empty}, timeoutSeconds: 60}}
      - {name: other-host, script: idle, readinessProbe: {httpGet: {port: 8080, path: /cgi-bin/away}, timeoutSeconds: 60}}
exec-probe-variable:
  expect: 'ready: true'
  spec:
    containers: [{name: c, script: idle, env: [{name: FILE, value: /etc/hosts}], readinessProbe: {exec: {command: [cat, $(FILE)]}, timeoutSeconds: 60}}]
crash-loop-deleted:
  when: CrashLoopBackOff
  then: delete pod crash-loop-deleted --wait=false
  expect: '/state/terminated/exitCode: 5(?s).*phase: Failed'
  ignore: /lastState/|restartCount
  spec: {containers: [{name: c, script: exit 5}]}
probe-error:
  expect: probe errored
  spec:
    containers: [{name: c, script: idle, livenessProbe: {exec: {command: [absent]}, failureThreshold: 1, timeoutSeconds: 60}}]
liveness:
  expect: '(?s)phase: Succeeded.*journal: preStop'
  spec:
    restartPolicy: Never
    containers:
      - name: c
        script: idle
        livenessProbe: {exec: {command: [test, '!', -e, /tmp/up]}, periodSeconds: 3, timeoutSeconds: 60, failureThreshold: 1}
        lifecycle: {preStop: {exec: {command: [sh, -c, echo preStop >>$JOURNAL]}}}
post-start-failure:
  expect: '(?s)phase: Succeeded.*FailedPostStartHook'
  spec:
    restartPolicy: Never
    containers: [{name: c, script: idle, lifecycle: {postStart: {exec: {command: [sh, -c, 'until [ -e /tmp/up ]; do sleep 1; done; false']}}}}]

deadline:
  then: patch pod deadline -p '{"spec":{"activeDeadlineSeconds":1}}'
  expect: '(?s)phase: Failed.*journal: preStop'
  spec:
    containers: [{name: c, script: idle, lifecycle: {preStop: {exec: {command: [sh, -c, 'sleep 4; echo preStop >>$JOURNAL']}}}}]
sidecar-order:
  then: delete pod sidecar-order --wait=false
  expect: '(?s)phase: Succeeded.*TERM first'
  spec:
    initContainers:
      - {name: first, restartPolicy: Always, script: idle, lifecycle: {preStop: {exec: {command: [sh, -c, echo preStop first >>$JOURNAL]}}}}
      - {name: second, restartPolicy: Always, script: idle}
    containers: [{name: c, script: idle, lifecycle: {preStop: {exec: {command: [sh, -c, 'until [ -s $JOURNAL ]; do sleep 1; done']}}}}]
ignores-sigterm:
  then: delete pod ignores-sigterm --wait=false --grace-period 3
  expect: 'exitCode: 137'
  spec: {containers: [{name: c, command: [sleep, '3000']}]}
draining:
  then: delete pod draining --wait=false --grace-period 3000
  expect: '(?s)ready: false.*journal: draining'
  spec:
    containers:
      - name: c
        script: 'trap "note draining; rm /tmp/up" TERM; touch /tmp/up; sleep 3000 & wait; wait'
        readinessProbe: {exec: {command: [cat, /tmp/up]}, timeoutSeconds: 60, failureThreshold: 1}
deleted-before-start:
  ignore: Ready/(reason|message) # the kubelet does not update these conditions when the pod fails
  when: CreateContainerConfigError
  then: delete pod deleted-before-start --wait=false
  expect: ContainerStatusUnknown
  spec: {containers: [{name: c, envFrom: [{secretRef: {name: absent}}]}]}

resize:
  then: >-
    patch pod resize --subresource resize -p '{"spec":{"containers":[
    {"name":"live","resources":{"limits":{"memory":"64Mi"}}},{"name":"restarted","resources":{"limits":{"memory":"64Mi"}}}]}}'
  expect: '(?s)restartCount: 1.*journal: resized'
  spec:
    containers:
      - name: live
        script: 'until [ -s $JOURNAL ] && grep -qs 67108864 /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes; do sleep 2; done; note resized; idle'
        resources: {limits: {memory: 32Mi}}
      - {name: restarted, script: idle, resources: {limits: {memory: 32Mi}}, resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]}
resize-infeasible:
  then: patch pod resize-infeasible --subresource resize -p '{"spec":{"containers":[{"name":"c","resources":{"requests":{"cpu":"1000"}}}]}}'
  expect: 'reason: Infeasible'
  spec: {containers: [{name: c, script: idle, resources: {requests: {cpu: 10m}}}]}
