# Follows every point that objects can show.
apiVersion: v1
kind: Node
metadata: {name: control-1, labels: {node-role.kubernetes.io/control-plane: ""}}
spec: {podCIDR: 10.244.1.0/24, podCIDRs: [10.244.1.0/24]}
status:
  capacity: {pods: "110"}
  nodeInfo: {kubeletVersion: v1.36.0, containerRuntimeVersion: "containerd://2.2.1"}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-control-1, namespace: kube-system, labels: {component: kube-apiserver}}
spec: {nodeName: control-1, containers: [{name: kube-apiserver, image: "registry.k8s.io/kube-apiserver:v1.36.0", args: [--audit-policy-file, policy.yaml, --audit-webhook-config-file=audit.yaml]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-control-1, namespace: kube-system, labels: {component: etcd}}
spec: {nodeName: control-1, containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.8-0"}]}
---
apiVersion: v1
kind: Node
metadata: {name: control-2, labels: {node-role.kubernetes.io/control-plane: ""}}
spec: {podCIDR: 10.244.2.0/24, podCIDRs: [10.244.2.0/24]}
status:
  capacity: {pods: "110"}
  nodeInfo: {kubeletVersion: v1.36.0, containerRuntimeVersion: "containerd://2.2.1"}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-control-2, namespace: kube-system, labels: {component: kube-apiserver}}
spec: {nodeName: control-2, containers: [{name: kube-apiserver, image: "registry.k8s.io/kube-apiserver:v1.36.0", args: [--audit-policy-file, policy.yaml, --audit-webhook-config-file=audit.yaml]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-control-2, namespace: kube-system, labels: {component: etcd}}
spec: {nodeName: control-2, containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.8-0"}]}
---
apiVersion: v1
kind: Node
metadata: {name: control-3, labels: {node-role.kubernetes.io/control-plane: ""}}
spec: {podCIDR: 10.244.3.0/24, podCIDRs: [10.244.3.0/24]}
status:
  capacity: {pods: "110"}
  nodeInfo: {kubeletVersion: v1.36.0, containerRuntimeVersion: "containerd://2.2.1"}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-control-3, namespace: kube-system, labels: {component: kube-apiserver}}
spec: {nodeName: control-3, containers: [{name: kube-apiserver, image: "registry.k8s.io/kube-apiserver:v1.36.0", args: [--audit-policy-file, policy.yaml, --audit-webhook-config-file=audit.yaml]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-control-3, namespace: kube-system, labels: {component: etcd}}
spec: {nodeName: control-3, containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.8-0"}]}
---
apiVersion: v1
kind: Node
metadata: {name: worker-a, labels: {topology.kubernetes.io/zone: a}}
spec: {podCIDR: 10.244.4.0/24, podCIDRs: [10.244.4.0/24]}
status:
  capacity: {pods: "110"}
  nodeInfo: {kubeletVersion: v1.33.4-eks-1, containerRuntimeVersion: "cri-o://1.33.2"}
---
apiVersion: v1
kind: Node
metadata: {name: worker-b, labels: {topology.kubernetes.io/zone: b}}
spec: {podCIDR: 10.244.5.0/24, podCIDRs: [10.244.5.0/24]}
status:
  capacity: {pods: "110"}
  nodeInfo: {kubeletVersion: v1.36.0, containerRuntimeVersion: "containerd://2.3.0"}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-scheduler-control-1, namespace: kube-system, labels: {component: kube-scheduler}}
spec: {nodeName: control-1, containers: [{name: kube-scheduler, image: "registry.k8s.io/kube-scheduler:v1.36.0"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-controller-manager-control-1, namespace: kube-system, labels: {component: kube-controller-manager}}
spec: {nodeName: control-1, containers: [{name: kube-controller-manager, image: "registry.k8s.io/kube-controller-manager:v1.36.1"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-proxy-worker-a, namespace: kube-system, labels: {k8s-app: kube-proxy}}
spec: {nodeName: worker-a, containers: [{name: kube-proxy, image: "registry.k8s.io/kube-proxy:v1.36.0"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: add-ons, namespace: kube-system}
spec:
  containers:
  - {name: prometheus, image: "mirror.example.com/prometheus:1.0"}
  - {name: fluent-bit, image: "mirror.example.com/fluent-bit:1.0"}
  - {name: tempo, image: "mirror.example.com/tempo:1.0"}
  - {name: trivy-operator, image: "mirror.example.com/trivy-operator:1.0"}
  - {name: cluster-autoscaler, image: "mirror.example.com/cluster-autoscaler:1.0"}
  - {name: cilium, image: "mirror.example.com/cilium:1.0"}
  - {name: external-dns, image: "mirror.example.com/external-dns:1.0"}
  - {name: pilot, image: "mirror.example.com/pilot:1.0"}
  - {name: cluster-api-controller, image: "mirror.example.com/cluster-api-controller:1.0"}
---
{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: baseline}}}
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: important}, value: 1000}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: csi.example.com
---
{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: public}, spec: {controller: example.com/ingress}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      priorityClassName: important
      securityContext: {runAsNonRoot: true}
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: db}}}
      containers:
      - {name: db, image: "postgres:18", securityContext: {allowPrivilegeEscalation: false}, resources: {requests: {cpu: 1}}}
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
# Gives the container its memory request and limit.
apiVersion: v1
kind: LimitRange
metadata: {name: memory, namespace: shop}
spec: {limits: [{type: Container, default: {memory: 1Gi}}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-db-0, namespace: shop}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: default, namespace: shop}, spec: {hard: {requests.cpu: 8}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: shop}, spec: {podSelector: {}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: shop}
spec: {minAvailable: 50%, selector: {matchLabels: {app: db}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: db, namespace: shop}
spec: {minReplicas: 2, maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, namespace: shop}
spec: {ingressClassName: public, rules: [{host: shop.example.com}], tls: [{hosts: ["*.example.com"], secretName: web}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: administrators}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: Group, name: administrators}]
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: alerts, namespace: kube-system}
spec:
  groups:
  - name: cluster
    rules:
    - {alert: ApiServerDown, expr: 'absent(up{job="apiserver"})'}
    - {alert: LowMemory, expr: node_memory_MemAvailable_bytes < 1e9}
    - {alert: VolumeFull, expr: kubelet_volume_stats_available_bytes < 1e9}
---
apiVersion: davit.io/v1
kind: Backup
metadata: {name: nightly, namespace: shop}
spec: {schedule: "0 3 * * *", source: "sh*", sources: [{cluster: true, excludedResources: [volumes]}]}
status: {lastVerifiedTime: "2026-01-01T03:00:00Z"}
---
apiVersion: davit.io/v1
kind: Restore
metadata: {name: trial, namespace: shop}
spec: {backup: nightly}
status: {conditions: [{type: Ready, status: "True", reason: Restored, message: "", lastTransitionTime: "2026-01-01T04:00:00Z"}]}
---
apiVersion: davit.io/v1
kind: EtcdSnapshotSchedule
metadata: {name: main, namespace: kube-system}
spec: {schedule: "0 * * * *"}
status: {lastVerifiedTime: "2026-01-01T03:00:00Z"}
