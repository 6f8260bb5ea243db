# Made from classes by Davit: change those, or add files of your own.
apiVersion: v2
name: davit-backup
version: '0.1.0-SNAPSHOT'
appVersion: '0.1.0-SNAPSHOT'
kubeVersion: '>=1.30.0-0'
description: Backs up and restores objects and application data, and verifies each backup with a test restore.
