apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }}-web}
spec:
  replicas: 2
  selector: {matchLabels: {app: {{ .Release.Name }}-web}}
  template:
    metadata:
      labels: {app: {{ .Release.Name }}-web}
      annotations: {{ toYaml .Values.annotations | nindent 8 }}
    spec:
      containers:
      - name: web
        image: {{ .Values.image }}
        readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ .Release.Name }}-db}
spec:
  replicas: 2
  serviceName: {{ .Release.Name }}-db
  selector: {matchLabels: {app: {{ .Release.Name }}-db}}
  template:
    metadata: {labels: {app: {{ .Release.Name }}-db}}
    spec: {containers: [{name: db, image: db:1}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: {{ .Release.Name }}-migration}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: migration, image: migration:1}]}
