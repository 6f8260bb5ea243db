apiVersion: v1
kind: Pod
metadata:
  name: other
spec:
  containers:
  - name: main
    image: nginx:1.29
---
apiVersion: v1
kind: Pod
metadata:
  name: similar
spec:
  containers:
  - name: main
    image: registry.example.com.example.net/web:1.4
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
      reference: docker.io/someone/tools:latest
