# The objects to which the rules in this directory are applied.
apiVersion: v1
kind: Pod
metadata: {name: bare, namespace: shop}
spec:
  containers:
  - {name: app, image: nginx, imagePullPolicy: Always}
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: shop
  labels: {app: web, version: "2"}
  annotations: {example.com/ttl: 90m, example.com/zones: '["a", "web"]'}
  finalizers: [example.com/a, example.com/c]
spec:
  securityContext: {runAsUser: 1000, supplementalGroups: [150, 550]}
  tolerations: [{key: a, operator: Exists}]
  volumes: [{name: cache, emptyDir: {}}]
  containers:
  - name: app
    image: ghcr.io/acme/web:1.2
    imagePullPolicy: Always
    args: [serve]
    workingDir: /srv
    env: [{name: A, value: a}, {name: B, value: b}]
    resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}
  - {name: proxy, image: "localhost:5000/proxy:latest", imagePullPolicy: Never}
---
apiVersion: v1
kind: Pod
metadata:
  name: agent
  namespace: ops
  labels: {app: node-agent}
  annotations: {example.com/ttl: 24h}
spec:
  hostPID: true
  securityContext: {runAsUser: 0, supplementalGroups: [300]}
  volumes: [{name: logs, hostPath: {path: /var/log}}, {name: run, hostPath: {path: /run}}, {name: cache, emptyDir: {}}]
  initContainers:
  - {name: setup, image: "busybox:1", imagePullPolicy: Always, securityContext: {privileged: true}}
  containers:
  - {name: sidecar, image: "ghcr.io/acme/sidecar:3", imagePullPolicy: Always, args: ["*"]}
  - name: app
    image: ghcr.io/acme/agent@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    imagePullPolicy: Always
    workingDir: /srv
    securityContext: {capabilities: {add: [NET_ADMIN]}}
    volumeMounts: [{name: logs, mountPath: /logs}, {name: cache, mountPath: /cache}]
    resources: {requests: {memory: 512Mi}, limits: {memory: 4Gi}}
