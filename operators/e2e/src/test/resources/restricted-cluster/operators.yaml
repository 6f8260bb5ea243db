backup:
  networkPolicy: {enabled: true}
  env: [{name: AWS_EC2_METADATA_DISABLED, value: "true"}]
  dataMover: {networkPolicyNamespaces: [shop]}
  backupLocation:
    spec:
      s3: {bucket: backups, endpoint: "https://192.0.2.1:7443", region: us-east-1, secretRef: {name: s3-login}}
  schedules:
    shop:
      schedule: "@yearly"
      sources: [{namespaces: [shop], resources: [persistentvolumeclaims], volumes: {}}]
etcd-snapshot:
  networkPolicy: {enabled: true}
  env: [{name: AWS_EC2_METADATA_DISABLED, value: "true"}]
hpa:
  networkPolicy: {enabled: true}
admission-webhooks:
  replicas: 1
  networkPolicy: {enabled: true}
