# Made from classes by Davit: change those, or add files of your own.
apiVersion: v2
name: davit-etcd-snapshot
version: '0.1.0-SNAPSHOT'
appVersion: '0.1.0-SNAPSHOT'
kubeVersion: '>=1.30.0-0'
description: Keeps snapshots of etcd with every change after them, and restores each for a test.
