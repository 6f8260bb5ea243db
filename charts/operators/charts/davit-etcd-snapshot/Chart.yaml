# Made from classes by Davit: change those, or add files of your own.
apiVersion: v2
name: davit-etcd-snapshot
version: '0.1.0-SNAPSHOT'
appVersion: '0.1.0-SNAPSHOT'
kubeVersion: '>=1.30.0-0'
description: Takes etcd snapshots with point-in-time recovery, and verifies each with a test restore.
