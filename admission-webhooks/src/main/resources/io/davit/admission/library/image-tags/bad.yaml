apiVersion: v1
kind: Pod
metadata:
  name: latest
spec:
  containers:
  - name: main
    image: nginx:latest
---
apiVersion: v1
kind: Pod
metadata:
  name: none
spec:
  containers:
  - name: main
    image: localhost:5000/web
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
      - name: main
        image: postgres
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
