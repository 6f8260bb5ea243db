apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
spec:
  tls:
  - hosts:
    - www.example.com
    secretName: www
  rules:
  - host: www.example.com
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: web
            port:
              number: 80
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: wildcard
spec:
  tls:
  - {hosts: ["*.example.com"], secretName: all}
  rules:
  - host: shop.example.com
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: challenge}
spec:
  rules:
  - host: shop.example.com
    http:
      paths:
      - {path: /.well-known/acme-challenge/x7_k-2p, pathType: ImplementationSpecific, backend: {service: {name: solver, port: {number: 8089}}}}
