# Breaks every point that objects can show.
apiVersion: v1
kind: Node
metadata: {name: control, labels: {node-role.kubernetes.io/control-plane: ""}}
spec: {podCIDR: 10.244.0.0/24, podCIDRs: [10.244.0.0/24]}
status:
  capacity: {pods: "110"}
  nodeInfo: {kubeletVersion: v1.36.0, containerRuntimeVersion: "containerd://1.7.20"}
---
apiVersion: v1
kind: Node
metadata: {name: worker, labels: {topology.kubernetes.io/zone: a}}
spec: {podCIDR: 10.0.0.0/26, podCIDRs: [10.0.0.0/26]}
status:
  capacity: {pods: "110"}
  nodeInfo: {kubeletVersion: v1.32.1, containerRuntimeVersion: "docker://24.0.2"}
  conditions: [{type: NetworkUnavailable, status: "True", message: no route to the node}]
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-control, namespace: kube-system, labels: {component: kube-apiserver}}
spec: {nodeName: control, containers: [{name: kube-apiserver, image: "registry.k8s.io/kube-apiserver:v1.36.0", command: [kube-apiserver, --authorization-mode=AlwaysAllow]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-scheduler-control, namespace: kube-system, labels: {component: kube-scheduler}}
spec: {nodeName: control, containers: [{name: kube-scheduler, image: "registry.k8s.io/kube-scheduler:v1.34.0"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-control, namespace: kube-system, labels: {component: etcd}}
spec: {nodeName: control, containers: [{name: etcd, image: "registry.k8s.io/etcd:3.4.13-0"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-worker, namespace: kube-system, labels: {component: etcd}}
spec: {nodeName: worker, containers: [{name: etcd, image: "registry.k8s.io/etcd:3.5.24-0"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-proxy-worker, namespace: kube-system, labels: {k8s-app: kube-proxy}}
spec: {nodeName: worker, containers: [{name: kube-proxy, image: "registry.k8s.io/kube-proxy:v1.37.0"}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 3
  revisionHistoryLimit: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "registry.example.com:5000/web", securityContext: {privileged: true}}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  replicas: 1
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: "postgres:18"}]}
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: shop}
spec: {minAvailable: 50%, selector: {matchLabels: {app: db}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-db-0, namespace: shop}
spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
# Selects other pods.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: mail, namespace: shop}
spec: {podSelector: {matchLabels: {app: mail}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, namespace: shop}
spec: {ingressClassName: missing, rules: [{host: shop.example.com}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "everybody's"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: system:kube-controller-manager}
subjects: [{kind: Group, name: "system:unauthenticated"}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: web}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: default, namespace: shop}]
---
# Records, and alerts nobody.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: records, namespace: shop}
spec: {groups: [{name: cpu, rules: [{record: cpu, expr: "sum(apiserver_cpu)"}]}]}
---
# Has objects of one namespace only, and has never run.
apiVersion: davit.io/v1
kind: Backup
metadata: {name: nightly, namespace: shop}
spec: {sources: [{namespaces: [shop], excludedResources: [volumes]}], schedule: "0 3 * * *"}
---
apiVersion: davit.io/v1
kind: EtcdSnapshotSchedule
metadata: {name: main, namespace: kube-system}
spec: {schedule: "0 * * * *", suspend: true}
