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
