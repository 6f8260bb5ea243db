apiVersion: v1
kind: ConfigMap
metadata:
  name: any
  finalizers: [bench.davit.example/held]
---
apiVersion: v1
kind: Secret
metadata: {name: any}
stringData: {key: value}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: any}
---
apiVersion: v1
kind: Service
metadata: {name: any}
spec:
  clusterIP: None
---
apiVersion: v1
kind: Endpoints
metadata: {name: any}
---
apiVersion: v1
kind: LimitRange
metadata: {name: any}
spec:
  limits: []
---
apiVersion: v1
kind: Pod
metadata: {name: any}
spec:
  containers: [{name: one, image: none}]
---
apiVersion: v1
kind: PodTemplate
metadata: {name: any}
template:
  spec:
    containers: [{name: one, image: none}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: any}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: any}
data: {key: value}
revision: 1
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: any}
rules: []
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: any}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: any}
spec: {holderIdentity: nobody}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: any}
spec: {podSelector: {}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: any}
spec:
  defaultBackend: {service: {name: none, port: {number: 80}}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: any}
addressType: IPv4
endpoints: []
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: any}
spec: {minAvailable: 1, selector: {matchLabels: {none: such}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: any}
spec:
  maxReplicas: 2
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: none}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: any}
spec:
  schedule: "@yearly"
  suspend: true
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: one, image: none}]
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata: {name: any}
storageClassName: none
