# Made from classes by Davit: change those, or add files of your own.
apiVersion: v2
name: davit-hpa
version: '0.1.0-SNAPSHOT'
appVersion: '0.1.0-SNAPSHOT'
kubeVersion: '>=1.29.0-0'
description: 'Scales workloads on Prometheus queries, Kafka lag, HTTP endpoints and schedules, and can replace kube-controller-manager''s HPA controller.'
