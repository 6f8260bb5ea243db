apiVersion: apps/v1
kind: Deployment
metadata:
  name: none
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
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: critical
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      priorityClassName: system-node-critical
      containers:
      - name: main
        image: registry.example.com/web:1.4
