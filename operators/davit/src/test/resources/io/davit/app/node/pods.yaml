{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {colour: blue}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: changing}, data: {old: "1"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: swordfish}}
---
apiVersion: v1
kind: Secret
metadata: {name: registry}
type: kubernetes.io/dockerconfigjson
stringData:
  .dockerconfigjson: '{"auths": {"https://index.docker.io/v1/": {"username": "jane", "password": "secret"}}}'
---
apiVersion: v1
kind: Pod
metadata: {name: client, labels: {role: client}}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, seccompProfile: {type: RuntimeDefault}}
  initContainers:
    - name: init
      image: busybox:1
      command: [sh, -c, echo initialized >>/shared/from-init]
      volumeMounts: [{name: shared, mountPath: /shared}]
  containers:
    - name: main
      image: busybox:1
      command: [sleep, $(TIME)]
      env:
        - {name: TIME, value: "1000000"}
        - {name: COLOUR, valueFrom: {configMapKeyRef: {name: settings, key: colour}}}
        - {name: GREETING, value: hello-$(COLOUR)}
        - {name: OWN_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
      resources: {limits: {memory: 64Mi}}
      securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts:
        - {name: shared, mountPath: /shared}
        - {name: login, mountPath: /secret}
        - {name: changing, mountPath: /changing}
        - {name: settings, mountPath: /one-key, subPath: colour}
  volumes:
    - {name: shared, emptyDir: {}}
    - {name: login, secret: {secretName: login, defaultMode: 0400}}
    - {name: changing, configMap: {name: changing}}
    - {name: settings, configMap: {name: settings}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  strategy: {rollingUpdate: {maxSurge: 2}}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: nginx:1.29
          ports: [{name: http, containerPort: 80}]
          readinessProbe: {httpGet: {port: http, path: /name}, periodSeconds: 1, timeoutSeconds: 10}
          lifecycle:
            postStart: {exec: {command: [sh, -c, hostname >/usr/share/nginx/html/name]}}
            preStop: {sleep: {seconds: 4}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 8080, targetPort: http, nodePort: 30080}]}
---
apiVersion: v1
kind: Service
metadata: {name: sticky}
spec:
  type: NodePort
  sessionAffinity: ClientIP
  internalTrafficPolicy: Local
  externalTrafficPolicy: Local
  selector: {app: web}
  ports: [{port: 80, nodePort: 30081}]
---
{apiVersion: v1, kind: Service, metadata: {name: nobody}, spec: {selector: {app: nobody}, ports: [{port: 80}]}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  rules:
    - host: shop.example
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 8080}}}}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: "busybox:1", volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: echo}
spec:
  restartPolicy: Never
  containers: [{name: c, image: "busybox:1", stdin: true, stdinOnce: true, command: [sh, -c, echo waiting; read line; echo got $line]}]
---
apiVersion: v1
kind: Pod
metadata: {name: unhealthy}
spec:
  containers:
    - name: c
      image: busybox:1
      command: [sh, -c, 'trap "echo stopped after hooks: \$(cat /state/hooks); touch /state/healthy; exit" TERM; touch /state/trapped; sleep 9999 & wait']
      startupProbe: {exec: {command: [test, -e, /state/trapped]}, periodSeconds: 1, timeoutSeconds: 30, failureThreshold: 100}
      livenessProbe: {exec: {command: [test, -e, /state/healthy]}, periodSeconds: 30, timeoutSeconds: 30, failureThreshold: 1}
      lifecycle:
        postStart: {exec: {command: [sh, -c, echo post >/state/hooks]}}
        preStop: {exec: {command: [sh, -c, echo pre >>/state/hooks]}}
      volumeMounts: [{name: state, mountPath: /state}]
  volumes: [{name: state, emptyDir: {medium: Memory}}]
---
apiVersion: v1
kind: Pod
metadata: {name: failing}
spec:
  restartPolicy: Never
  imagePullSecrets: [{name: absent}, {name: revoked}, {name: registry}]
  initContainers:
    - {name: link, image: "busybox:1", command: [ln, -s, ../.., /work/link], volumeMounts: [{name: work, mountPath: /work}]}
  containers:
    - {name: absent, image: "absent:1"}
    - {name: never, image: "absent:2", imagePullPolicy: Never}
    - {name: root, image: "busybox:1", securityContext: {runAsNonRoot: true}}
    - {name: escape, image: "busybox:1", volumeMounts: [{name: work, mountPath: /work, subPath: link}]}
    - {name: command, image: "busybox:1", command: [absent]}
    - {name: greedy, image: "busybox:1", command: [sh, -c, sleep 2; exec tail /dev/zero], resources: {limits: {memory: 32Mi}}}
    - {name: message, image: "busybox:1", command: [sh, -c, echo last words >/dev/termination-log; exit 3]}
    - {name: private, image: "private/busybox:1", command: ["true"]}
  volumes: [{name: work, emptyDir: {}}]
---
{apiVersion: v1, kind: Pod, metadata: {name: late}, spec: {activeDeadlineSeconds: 2, containers: [{name: c, image: "busybox:1"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: host-port}, spec: {containers: [{name: c, image: "nginx:1.29", ports: [{containerPort: 80, hostPort: 8181}]}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: retried}
spec:
  backoffLimit: 1
  template:
    spec:
      restartPolicy: Never
      containers: [{name: c, image: "busybox:1", command: ["false"]}]
---
apiVersion: v1
kind: Secret
metadata: {name: revoked}
type: kubernetes.io/dockerconfigjson
stringData:
  .dockerconfigjson: '{"auths": {"docker.io": {"username": "jane", "password": "old"}}}'
