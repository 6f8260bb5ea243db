---
# Source: davit-control-plane/templates/service.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "blue"
  namespace: "strict"
  labels:
    app.kubernetes.io/instance: blue
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: davit-control-plane
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: davit-control-plane
      app.kubernetes.io/instance: "blue"
  ingress:
  - ports:
    - port: https
    from:
    - podSelector: {}

---
# Source: davit-control-plane/templates/kubeconfig.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "blue"
  namespace: "strict"
  labels:
    app.kubernetes.io/instance: blue
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: davit-control-plane
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
---
# Source: davit-control-plane/templates/kubeconfig.yaml
apiVersion: v1
kind: Secret
metadata:
  name: blue-kubeconfig
  namespace: "strict"
  labels:
    app.kubernetes.io/instance: blue
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: davit-control-plane
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
---
# Source: davit-control-plane/templates/kubeconfig.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: "blue"
  namespace: "strict"
  labels:
    app.kubernetes.io/instance: blue
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: davit-control-plane
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [blue-kubeconfig]
  verbs: [patch]
---
# Source: davit-control-plane/templates/kubeconfig.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: "blue"
  namespace: "strict"
  labels:
    app.kubernetes.io/instance: blue
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: davit-control-plane
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: "blue"
subjects:
- kind: ServiceAccount
  name: "blue"
  namespace: "strict"

---
# Source: davit-control-plane/templates/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: "blue"
  namespace: "strict"
  labels:
    app.kubernetes.io/instance: blue
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: davit-control-plane
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: davit-control-plane
    app.kubernetes.io/instance: "blue"
    # A second replica would be a separate cluster with its own objects.
    statefulset.kubernetes.io/pod-name: blue-0
  ports:
  - name: https
    port: 443
    targetPort: https
---
# Source: davit-control-plane/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "blue"
  namespace: "strict"
  labels:
    app.kubernetes.io/instance: blue
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: davit-control-plane
    app.kubernetes.io/version: 0.1.0-SNAPSHOT
spec:
  # The embedded store supports only one server.
  replicas: 1
  serviceName: "blue"
  selector:
    matchLabels:
      app.kubernetes.io/name: davit-control-plane
      app.kubernetes.io/instance: "blue"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: blue
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: davit-control-plane
        app.kubernetes.io/version: 0.1.0-SNAPSHOT
    spec:
      serviceAccountName: "blue"
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: davit
        image: "registry.example.com/davit:0.1.0-SNAPSHOT"
        imagePullPolicy: IfNotPresent
        args:
        - up
        - --bind-address=0.0.0.0
        - --nodes=1
        # Users of the virtual cluster must not be able to open ports on the pod.
        - --load-balancer-range=none
        - "--tls-san=blue,blue.strict,blue.strict.svc,blue.strict.svc.cluster.local,blue.example.com"
        - --kubeconfig-secret=blue-kubeconfig
        - --kubeconfig-secret-server=https://blue.strict.svc:443
        env:
        - name: DAVIT_JAVA_OPTIONS
          value: "-XX:MaxRAMPercentage=60"
        ports:
        - name: https
          containerPort: 6443
        startupProbe:
          httpGet: {path: /livez, port: https, scheme: HTTPS}
          periodSeconds: 1
          timeoutSeconds: 5
          failureThreshold: 300
        livenessProbe:
          httpGet: {path: /livez, port: https, scheme: HTTPS}
          timeoutSeconds: 15
          failureThreshold: 8
        readinessProbe:
          httpGet: {path: /readyz, port: https, scheme: HTTPS}
          periodSeconds: 2
          timeoutSeconds: 5
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 100m
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: data
          mountPath: /var/lib/davit
        - name: tmp
          mountPath: /tmp
      volumes:
      - name: tmp
        emptyDir: {}
      nodeSelector:
        kubernetes.io/os: linux
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
  volumeClaimTemplates:
  # With the defaults, because server-side apply compares this list as a whole.
  - apiVersion: v1
    kind: PersistentVolumeClaim
    status: {phase: Pending}
    metadata:
      name: data
    spec:
      volumeMode: Filesystem
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 5Gi
