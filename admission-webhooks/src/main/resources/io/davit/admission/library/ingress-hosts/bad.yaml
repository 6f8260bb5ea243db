apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: login
  namespace: bank
spec:
  rules:
  - host: login.example.com
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: login
  namespace: games
spec:
  rules:
  - host: login.example.com
