apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: nginx, image: "nginx:1.29", ports: [{containerPort: 80}], resources: {requests: {cpu: 200m, memory: 64Mi}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed}
spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress]}
---
# below its minimum, so it decides without waiting for metrics
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 3, maxReplicas: 8}
---
apiVersion: v1
kind: Pod
metadata: {name: greedy, annotations: {simulated.davit.io/memory: 300Mi}}
spec: {containers: [{name: app, image: app, resources: {limits: {memory: 100Mi}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: huge}
spec: {containers: [{name: app, image: app, resources: {requests: {cpu: "900"}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: talker, annotations: {simulated.davit.io/log: "<b>ready</b> <script>alert(1)</script>"}}
spec: {containers: [{name: app, image: app}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: teams}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [services]}]
  validations:
  - {expression: "has(object.metadata.labels) && 'team' in object.metadata.labels", message: a Service needs the label team}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: teams}
spec: {policyName: teams, validationActions: [Warn]}
