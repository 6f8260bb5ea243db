apiVersion: v1
kind: Pod
metadata:
  name: host-network
spec:
  hostNetwork: true
  containers:
  - name: main
    image: registry.example.com/web:1.4
---
apiVersion: v1
kind: Pod
metadata:
  name: privileged
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4
    securityContext:
      privileged: true
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: capabilities
spec:
  selector:
    matchLabels:
      app: capabilities
  template:
    metadata:
      labels:
        app: capabilities
    spec:
      containers:
      - name: main
        image: registry.example.com/web:1.4
        securityContext:
          capabilities:
            add:
            - SYS_ADMIN
---
apiVersion: v1
kind: Pod
metadata:
  name: host-path
spec:
  volumes:
  - name: logs
    hostPath:
      path: /var/log
  containers:
  - name: main
    image: registry.example.com/web:1.4
---
apiVersion: v1
kind: Pod
metadata:
  name: host-port
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4
    ports:
    - containerPort: 80
      hostPort: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: app-armor
spec:
  securityContext:
    appArmorProfile:
      type: Unconfined
  containers:
  - name: main
    image: registry.example.com/web:1.4
---
apiVersion: v1
kind: Pod
metadata:
  name: se-linux
spec:
  securityContext:
    seLinuxOptions:
      type: spc_t
  containers:
  - name: main
    image: registry.example.com/web:1.4
---
apiVersion: v1
kind: Pod
metadata:
  name: seccomp
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4
    securityContext:
      seccompProfile:
        type: Unconfined
---
apiVersion: v1
kind: Pod
metadata:
  name: host-process
spec:
  hostNetwork: true
  os:
    name: windows
  securityContext:
    windowsOptions:
      hostProcess: true
      runAsUserName: NT AUTHORITY\SYSTEM
  containers:
  - name: main
    image: registry.example.com/web:1.4
---
apiVersion: v1
kind: Pod
metadata:
  name: sysctl
spec:
  securityContext:
    sysctls:
    - name: kernel.msgmax
      value: "65536"
  containers:
  - name: main
    image: registry.example.com/web:1.4
---
apiVersion: v1
kind: Pod
metadata:
  name: probe
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4
    livenessProbe:
      httpGet:
        host: "10.0.0.1"
        port: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: unconfined-by-annotation
  annotations:
    container.apparmor.security.beta.kubernetes.io/main: unconfined
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4
