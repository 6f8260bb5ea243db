# Pods with strings that Kyverno reads as wildcards, quantities or JSON.
apiVersion: v1
kind: Pod
metadata: {name: plain, namespace: shop, annotations: {allowed: "db"}}
spec: {containers: [{name: app, image: nginx, securityContext: {capabilities: {add: ["CHOWN"]}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: 1k, namespace: shop, annotations: {allowed: "5"}}
spec: {containers: [{name: app, image: nginx, securityContext: {capabilities: {add: ["NET_*"]}}}]}
