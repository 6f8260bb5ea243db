apiVersion: v1
kind: Pod
metadata:
  name: plain
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: main
        image: registry.example.com/web:1.4
        ports:
        - containerPort: 8080
        securityContext:
          capabilities:
            add:
            - NET_BIND_SERVICE
            drop:
            - ALL
---
apiVersion: v1
kind: Pod
metadata:
  name: profiles
spec:
  securityContext:
    seccompProfile:
      type: RuntimeDefault
    sysctls:
    - name: net.ipv4.tcp_syncookies
      value: "1"
  containers:
  - name: main
    image: registry.example.com/web:1.4
---
# Allowed since v1.35.
apiVersion: v1
kind: Pod
metadata:
  name: proc-mount
spec:
  hostUsers: false
  containers:
  - name: main
    image: registry.example.com/web:1.4
    securityContext:
      procMount: Unmasked
