apiVersion: v1
kind: Pod
metadata:
  name: tag
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4
---
apiVersion: v1
kind: Pod
metadata:
  name: digest
spec:
  containers:
  - name: main
    image: nginx@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
---
apiVersion: v1
kind: Pod
metadata:
  name: port
spec:
  containers:
  - name: main
    image: localhost:5000/web:1
---
apiVersion: v1
kind: Pod
metadata:
  name: mounted
spec:
  containers:
  - name: main
    image: registry.example.com/web:1.4@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  volumes:
  - name: scratch
    emptyDir: {}
  - name: tools
    image:
      reference: registry.example.com/tools:1.4@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
