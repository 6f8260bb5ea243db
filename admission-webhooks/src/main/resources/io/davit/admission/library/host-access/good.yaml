apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  volumes:
  - name: cache
    emptyDir: {}
  containers:
  - name: main
    image: registry.example.com/web:1.4
    ports:
    - containerPort: 8080
