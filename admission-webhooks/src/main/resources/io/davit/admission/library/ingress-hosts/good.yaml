apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: pages
  namespace: shop
spec:
  rules:
  - host: shop.example.com
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: api
  namespace: shop
spec:
  rules:
  - host: shop.example.com
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: pages
  namespace: blog
spec:
  rules:
  - host: blog.example.com
