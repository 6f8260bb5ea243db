# Made from classes by Davit: change those, or add files of your own.
apiVersion: v2
name: davit-admission-webhooks
version: '0.1.0-SNAPSHOT'
appVersion: '0.1.0-SNAPSHOT'
kubeVersion: '>=1.29.0-0'
description: An admission policy webhook with safeguards against locking out the cluster.
