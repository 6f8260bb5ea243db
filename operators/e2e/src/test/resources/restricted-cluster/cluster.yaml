# The API group by which the charts detect OpenShift.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: securitycontextconstraints.security.openshift.io}
spec:
  group: security.openshift.io
  scope: Cluster
  names: {kind: SecurityContextConstraints, plural: securitycontextconstraints}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: davit, labels: {example.com/uid-range: enabled}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default-deny, namespace: davit}
spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
---
{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {example.com/uid-range: enabled}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default-deny, namespace: shop}
spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
---
{apiVersion: v1, kind: Secret, metadata: {name: proxy, namespace: davit}, stringData: {url: "http://davit:example@192.0.2.1:3128"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: s3-login, namespace: davit}, stringData: {accessKeyId: example, secretAccessKey: example-secret}}
---
{apiVersion: v1, kind: Secret, metadata: {name: davit-backup-key, namespace: davit}, stringData: {password: example-passphrase}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: shop, namespace: shop}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: backup}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: davit-backup, namespace: davit}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: shop}
spec: {volumeName: shop, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: shop, namespace: shop}
spec:
  serviceAccountName: shop
  containers: [{name: shop, image: "busybox:1.37", volumeMounts: [{name: data, mountPath: /data}]}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
---
# Has the labels of a data mover, which exists too briefly to trace its connections.
apiVersion: v1
kind: Pod
metadata: {name: mover, namespace: shop, labels: {davit.io/backup-pod: "true", sidecar.istio.io/inject: "false"}}
spec: {serviceAccountName: shop, containers: [{name: mover, image: "busybox:1.37"}]}
