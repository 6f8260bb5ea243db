apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
spec:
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
  name: web
spec:
  tls:
  - hosts:
    - example.com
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
  - host: eu.shop.example.com
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: beside-challenge}
spec:
  rules:
  - host: shop.example.com
    http:
      paths:
      - {path: /.well-known/acme-challenge/x7_k-2p, pathType: ImplementationSpecific, backend: {service: {name: solver, port: {number: 8089}}}}
      - {path: /, pathType: ImplementationSpecific, backend: {service: {name: solver, port: {number: 8089}}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: challenge-pattern}
spec:
  rules:
  - host: shop.example.com
    http:
      paths:
      - {path: /.well-known/acme-challenge/x7_k-2p|/.*, pathType: ImplementationSpecific, backend: {service: {name: solver, port: {number: 8089}}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: behind-challenge}
spec:
  defaultBackend: {service: {name: web, port: {number: 80}}}
  rules:
  - host: shop.example.com
    http:
      paths:
      - {path: /.well-known/acme-challenge/x7_k-2p, pathType: ImplementationSpecific, backend: {service: {name: solver, port: {number: 8089}}}}
