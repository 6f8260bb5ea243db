apiVersion: v2
name: davit-operators
version: '0.1.0-SNAPSHOT'
appVersion: '0.1.0-SNAPSHOT'
kubeVersion: '>=1.30.0-0'
description: Davit's operators for backups, etcd snapshots and autoscaling, and its admission webhook service.
# The subcharts are generated copies of the sibling charts.
dependencies:
- name: davit-backup
  alias: backup
  version: '>=0.0.0-0'
  condition: backup.enabled
- name: davit-etcd-snapshot
  alias: etcd-snapshot
  version: '>=0.0.0-0'
  condition: etcd-snapshot.enabled
- name: davit-hpa
  alias: hpa
  version: '>=0.0.0-0'
  condition: hpa.enabled
- name: davit-admission-webhooks
  alias: admission-webhooks
  version: '>=0.0.0-0'
  condition: admission-webhooks.enabled
