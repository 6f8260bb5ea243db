# a comment before the first document
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  colour: blue
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: more-settings
