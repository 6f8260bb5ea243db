# Pods and controllers that have a label in different places.
apiVersion: v1
kind: Pod
metadata: {name: plain, namespace: shop}
spec: {containers: [{name: app, image: nginx}]}
---
apiVersion: v1
kind: Pod
metadata: {name: exempt-pod, namespace: shop, labels: {exempt: "yes"}}
spec: {containers: [{name: app, image: nginx}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: exempt-controller, namespace: shop, labels: {exempt: "yes"}}
spec:
  template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: nginx}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: exempt-template, namespace: shop}
spec:
  template: {metadata: {labels: {exempt: "yes"}}, spec: {containers: [{name: app, image: nginx}]}}
