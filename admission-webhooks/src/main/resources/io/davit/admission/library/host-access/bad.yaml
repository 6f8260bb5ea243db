apiVersion: v1
kind: Pod
metadata:
  name: processes
spec:
  hostPID: true
  containers:
  - name: main
    image: registry.example.com/web:1.4
---
apiVersion: v1
kind: Pod
metadata:
  name: files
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
  name: port
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4
    ports:
    - containerPort: 8080
      hostPort: 80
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
