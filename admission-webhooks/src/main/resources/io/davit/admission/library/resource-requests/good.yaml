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
        resources:
          requests:
            cpu: "100m"
            memory: "64Mi"
---
apiVersion: v1
kind: Pod
metadata:
  name: together
spec:
  resources:
    requests:
      cpu: "1"
      memory: "1Gi"
  containers:
  - name: main
    image: registry.example.com/web:1.4
---
apiVersion: batch/v1
kind: Job
metadata:
  name: only-limits
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: main
        image: registry.example.com/report:2.0
        resources:
          limits: {cpu: "1", memory: 1Gi}
