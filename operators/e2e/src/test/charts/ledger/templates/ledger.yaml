apiVersion: v1
kind: ConfigMap
metadata: {name: ledger}
data: {currency: {{ quote .Values.currency }} }
---
apiVersion: v1
kind: Secret
metadata: {name: ledger}
stringData: {password: example}
---
apiVersion: v1
kind: Service
metadata: {name: ledger}
spec: {clusterIP: None, selector: {app: ledger}}
---
apiVersion: v1
kind: Service
metadata: {name: ledger-public}
spec: {type: NodePort, selector: {app: ledger}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger}
spec:
  serviceName: ledger
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: ledger
        image: busybox:1.37
        # Like a database, it would initialize an empty volume.
        command: [sh, -c, "[ -f /data/id ] || cat /proc/sys/kernel/random/uuid >/data/id; cat /data/id; exec sleep 3600"]
        envFrom: [{configMapRef: {name: ledger}}, {secretRef: {name: ledger}}]
        readinessProbe: {exec: {command: [test, -s, /data/id]}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
