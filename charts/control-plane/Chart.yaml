apiVersion: v2
name: davit-control-plane
version: '0.1.0-SNAPSHOT'
appVersion: '0.1.0-SNAPSHOT'
kubeVersion: '>=1.29.0-0'
description: A virtual cluster. Davit runs in one pod with its embedded store, behind a Service.
