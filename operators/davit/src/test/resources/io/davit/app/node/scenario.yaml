# Runs on a real node and on a simulated one.
apiVersion: v1
kind: Pod
metadata: {name: same-done, labels: {case: done}}
spec:
  restartPolicy: Never
  initContainers:
    - {name: init, image: "busybox:1", command: [sh, -c, exit 0]}
    - {name: sidecar, image: "busybox:1", restartPolicy: Always}
  containers: [{name: c, image: "busybox:1", command: [sh, -c, sleep 1; exit 0]}]
---
apiVersion: v1
kind: Pod
metadata: {name: same-variable, labels: {case: variable}}
spec:
  containers:
    - {name: runs, image: "busybox:1"}
    - {name: waits, image: "busybox:1", envFrom: [{configMapRef: {name: absent}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: same-volume, labels: {case: volume}}
spec:
  containers: [{name: c, image: "busybox:1"}]
  volumes: [{name: v, secret: {secretName: absent}}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: same-job}
spec:
  backoffLimit: 0
  template:
    metadata: {labels: {case: job}}
    spec:
      restartPolicy: Never
      containers: [{name: c, image: "busybox:1", command: [sh, -c, exit 3]}]
