# WebPage shop/hello, saved for TestCluster.load. Do not apply it to a cluster.
# Replaced: the values of Secrets, and the strings in encrypted state. Last-applied annotations are left out.
# Review before sharing: specs, ConfigMaps, environment variables, annotations, status messages, Events, node names, addresses, checksums that other tools computed, and the numbers, constants and map keys in state. A copy of a Secret's value stays if it has fewer than 8 characters or consists of names in the file.
apiVersion: v1
items:
- apiVersion: example.com/v1
  kind: WebPage
  metadata:
    annotations: {}
    creationTimestamp: "2025-11-04T03:45:44Z"
    generation: 1
    managedFields:
    - apiVersion: example.com/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Reconciling"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:observedGeneration: {}
          f:url: {}
      manager: webpages.example.com
      operation: Apply
      subresource: status
      time: "2025-11-04T03:46:00Z"
    - apiVersion: example.com/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:spec:
          .: {}
          f:html: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2025-11-04T03:45:44Z"
    name: hello
    namespace: shop
    resourceVersion: "435"
    uid: 229a4754-fcac-45b0-a99f-d4c2f3e417da
  spec:
    html: <h1>Ahoy</h1>
  status:
    conditions:
    - lastTransitionTime: "2025-11-04T03:45:58Z"
      message: 'server: Deployment shop/hello: 0 of 1 replicas are available'
      observedGeneration: 1
      reason: Progressing
      status: "False"
      type: Ready
    - lastTransitionTime: "2025-11-04T03:45:58Z"
      message: 'server: Deployment shop/hello: 0 of 1 replicas are available'
      observedGeneration: 1
      reason: Progressing
      status: "True"
      type: Reconciling
    observedGeneration: 1
    url: http://hello
- apiVersion: v1
  data:
    index.html: <h1>Ahoy</h1>
  kind: ConfigMap
  metadata:
    annotations:
      webpages.example.com/origin: hello/hello
    creationTimestamp: "2025-11-04T03:45:58Z"
    labels:
      webpages.example.com/part: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          f:index.html: {}
        f:metadata:
          f:annotations:
            f:webpages.example.com/origin: {}
          f:labels:
            f:webpages.example.com/part: {}
          f:ownerReferences:
            k:{"uid":"229a4754-fcac-45b0-a99f-d4c2f3e417da"}: {}
      manager: webpages.example.com
      operation: Apply
      time: "2025-11-04T03:45:58Z"
    name: hello
    namespace: shop
    ownerReferences:
    - apiVersion: example.com/v1
      blockOwnerDeletion: true
      controller: true
      kind: WebPage
      name: hello
      uid: 229a4754-fcac-45b0-a99f-d4c2f3e417da
    resourceVersion: "411"
    uid: ad99a918-e503-4512-9384-ea0957eb7f6c
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
      webpages.example.com/origin: hello/hello
    creationTimestamp: "2025-11-04T03:45:59Z"
    generation: 1
    labels:
      webpages.example.com/part: ""
    managedFields:
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:webpages.example.com/origin: {}
          f:labels:
            f:webpages.example.com/part: {}
          f:ownerReferences:
            k:{"uid":"229a4754-fcac-45b0-a99f-d4c2f3e417da"}: {}
        f:spec:
          f:selector: {}
          f:template:
            f:metadata:
              f:labels:
                f:app.kubernetes.io/instance: {}
                f:app.kubernetes.io/name: {}
            f:spec:
              f:containers:
                k:{"name":"nginx"}:
                  .: {}
                  f:image: {}
                  f:name: {}
                  f:volumeMounts:
                    k:{"mountPath":"/usr/share/nginx/html"}:
                      .: {}
                      f:mountPath: {}
                      f:name: {}
              f:volumes:
                k:{"name":"html"}:
                  .: {}
                  f:configMap:
                    f:name: {}
                  f:name: {}
      manager: webpages.example.com
      operation: Apply
      time: "2025-11-04T03:45:59Z"
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:deployment.kubernetes.io/revision: {}
        f:status:
          f:conditions:
            .: {}
            k:{"type":"Available"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Progressing"}:
              .: {}
              f:lastTransitionTime: {}
              f:lastUpdateTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:observedGeneration: {}
          f:replicas: {}
          f:unavailableReplicas: {}
          f:updatedReplicas: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2025-11-04T03:45:59Z"
    name: hello
    namespace: shop
    ownerReferences:
    - apiVersion: example.com/v1
      blockOwnerDeletion: true
      controller: true
      kind: WebPage
      name: hello
      uid: 229a4754-fcac-45b0-a99f-d4c2f3e417da
    resourceVersion: "424"
    uid: 3f0b19a3-a369-4ce7-a644-33580c2abdaf
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app.kubernetes.io/instance: hello
        app.kubernetes.io/name: webpage
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app.kubernetes.io/instance: hello
          app.kubernetes.io/name: webpage
      spec:
        containers:
        - image: nginx:1.29
          imagePullPolicy: IfNotPresent
          name: nginx
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /usr/share/nginx/html
            name: html
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        volumes:
        - configMap:
            defaultMode: 420
            name: hello
          name: html
  status:
    conditions:
    - lastTransitionTime: "2025-11-04T03:45:59Z"
      lastUpdateTime: "2025-11-04T03:45:59Z"
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: "False"
      type: Available
    - lastTransitionTime: "2025-11-04T03:45:59Z"
      lastUpdateTime: "2025-11-04T03:45:59Z"
      message: ReplicaSet "hello-5545977b96" is progressing.
      reason: ReplicaSetUpdated
      status: "True"
      type: Progressing
    observedGeneration: 1
    replicas: 1
    unavailableReplicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "1"
      deployment.kubernetes.io/max-replicas: "2"
      deployment.kubernetes.io/revision: "1"
      webpages.example.com/origin: hello/hello
    creationTimestamp: "2025-11-04T03:45:59Z"
    generation: 1
    labels:
      app.kubernetes.io/instance: hello
      app.kubernetes.io/name: webpage
      pod-template-hash: 5545977b96
    managedFields:
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:deployment.kubernetes.io/desired-replicas: {}
            f:deployment.kubernetes.io/max-replicas: {}
            f:deployment.kubernetes.io/revision: {}
            f:webpages.example.com/origin: {}
          f:labels:
            .: {}
            f:app.kubernetes.io/instance: {}
            f:app.kubernetes.io/name: {}
            f:pod-template-hash: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"3f0b19a3-a369-4ce7-a644-33580c2abdaf"}: {}
        f:spec:
          f:replicas: {}
          f:selector: {}
          f:template:
            f:metadata:
              f:labels:
                .: {}
                f:app.kubernetes.io/instance: {}
                f:app.kubernetes.io/name: {}
                f:pod-template-hash: {}
            f:spec:
              f:containers:
                k:{"name":"nginx"}:
                  .: {}
                  f:image: {}
                  f:imagePullPolicy: {}
                  f:name: {}
                  f:resources: {}
                  f:terminationMessagePath: {}
                  f:terminationMessagePolicy: {}
                  f:volumeMounts:
                    .: {}
                    k:{"mountPath":"/usr/share/nginx/html"}:
                      .: {}
                      f:mountPath: {}
                      f:name: {}
              f:dnsPolicy: {}
              f:restartPolicy: {}
              f:schedulerName: {}
              f:securityContext: {}
              f:terminationGracePeriodSeconds: {}
              f:volumes:
                .: {}
                k:{"name":"html"}:
                  .: {}
                  f:configMap:
                    .: {}
                    f:defaultMode: {}
                    f:name: {}
                  f:name: {}
      manager: kube-controller-manager
      operation: Update
      time: "2025-11-04T03:45:59Z"
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:fullyLabeledReplicas: {}
          f:observedGeneration: {}
          f:replicas: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2025-11-04T03:45:59Z"
    name: hello-5545977b96
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: hello
      uid: 3f0b19a3-a369-4ce7-a644-33580c2abdaf
    resourceVersion: "423"
    uid: 42ae1f6b-44e0-4d5f-bc32-3aff964256e9
  spec:
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/instance: hello
        app.kubernetes.io/name: webpage
        pod-template-hash: 5545977b96
    template:
      metadata:
        labels:
          app.kubernetes.io/instance: hello
          app.kubernetes.io/name: webpage
          pod-template-hash: 5545977b96
      spec:
        containers:
        - image: nginx:1.29
          imagePullPolicy: IfNotPresent
          name: nginx
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
          - mountPath: /usr/share/nginx/html
            name: html
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
        volumes:
        - configMap:
            defaultMode: 420
            name: hello
          name: html
  status:
    fullyLabeledReplicas: 1
    observedGeneration: 1
    replicas: 1
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2025-11-04T03:45:59Z"
    generateName: hello-5545977b96-
    generation: 1
    labels:
      app.kubernetes.io/instance: hello
      app.kubernetes.io/name: webpage
      pod-template-hash: 5545977b96
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:generateName: {}
          f:labels:
            .: {}
            f:app.kubernetes.io/instance: {}
            f:app.kubernetes.io/name: {}
            f:pod-template-hash: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"42ae1f6b-44e0-4d5f-bc32-3aff964256e9"}: {}
        f:spec:
          f:containers:
            k:{"name":"nginx"}:
              .: {}
              f:image: {}
              f:imagePullPolicy: {}
              f:name: {}
              f:resources: {}
              f:terminationMessagePath: {}
              f:terminationMessagePolicy: {}
              f:volumeMounts:
                .: {}
                k:{"mountPath":"/usr/share/nginx/html"}:
                  .: {}
                  f:mountPath: {}
                  f:name: {}
          f:dnsPolicy: {}
          f:enableServiceLinks: {}
          f:restartPolicy: {}
          f:schedulerName: {}
          f:securityContext: {}
          f:terminationGracePeriodSeconds: {}
          f:volumes:
            .: {}
            k:{"name":"html"}:
              .: {}
              f:configMap:
                .: {}
                f:defaultMode: {}
                f:name: {}
              f:name: {}
      manager: kube-controller-manager
      operation: Update
      time: "2025-11-04T03:45:59Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"ContainersReady"}:
              .: {}
              f:lastProbeTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Initialized"}:
              .: {}
              f:lastProbeTime: {}
              f:lastTransitionTime: {}
              f:observedGeneration: {}
              f:status: {}
              f:type: {}
            k:{"type":"PodReadyToStartContainers"}:
              .: {}
              f:lastProbeTime: {}
              f:lastTransitionTime: {}
              f:observedGeneration: {}
              f:status: {}
              f:type: {}
            k:{"type":"PodScheduled"}:
              f:observedGeneration: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastProbeTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:containerStatuses: {}
          f:hostIP: {}
          f:hostIPs: {}
          f:observedGeneration: {}
          f:podIP: {}
          f:podIPs:
            .: {}
            k:{"ip":"10.244.0.5"}:
              .: {}
              f:ip: {}
          f:startTime: {}
      manager: kubelet
      operation: Update
      subresource: status
      time: "2025-11-04T03:47:01Z"
    name: hello-5545977b96-s86hl
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: hello-5545977b96
      uid: 42ae1f6b-44e0-4d5f-bc32-3aff964256e9
    resourceVersion: "578"
    uid: 6d343671-6fdb-4292-9b8a-6089e710bf5e
  spec:
    containers:
    - image: nginx:1.29
      imagePullPolicy: IfNotPresent
      name: nginx
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /usr/share/nginx/html
        name: html
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-ppkvd
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: node
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - configMap:
        defaultMode: 420
        name: hello
      name: html
    - name: kube-api-access-ppkvd
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2025-11-04T03:46:00Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2025-11-04T03:45:59Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2025-11-04T03:45:59Z"
      message: 'containers with unready status: [nginx]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: "False"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2025-11-04T03:45:59Z"
      message: 'containers with unready status: [nginx]'
      observedGeneration: 1
      reason: ContainersNotReady
      status: "False"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2025-11-04T03:45:59Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - image: nginx:1.29
      imageID: ""
      lastState: {}
      name: nginx
      ready: false
      restartCount: 0
      started: false
      state:
        waiting:
          message: 'Back-off pulling image "nginx:1.29": ErrImagePull: failed to pull
            and unpack image "docker.io/library/nginx:1.29": failed to resolve reference
            "docker.io/library/nginx:1.29": connection refused'
          reason: ImagePullBackOff
      volumeMounts:
      - mountPath: /usr/share/nginx/html
        name: html
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-ppkvd
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 192.0.2.1
    hostIPs:
    - ip: 192.0.2.1
    observedGeneration: 1
    phase: Pending
    podIP: 10.244.0.5
    podIPs:
    - ip: 10.244.0.5
    qosClass: BestEffort
    startTime: "2025-11-04T03:45:59Z"
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      webpages.example.com/origin: hello/hello
    creationTimestamp: "2025-11-04T03:45:59Z"
    labels:
      webpages.example.com/part: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:webpages.example.com/origin: {}
          f:labels:
            f:webpages.example.com/part: {}
          f:ownerReferences:
            k:{"uid":"229a4754-fcac-45b0-a99f-d4c2f3e417da"}: {}
        f:spec:
          f:ports:
            k:{"port":80,"protocol":"TCP"}:
              .: {}
              f:port: {}
          f:selector: {}
      manager: webpages.example.com
      operation: Apply
      time: "2025-11-04T03:45:59Z"
    name: hello
    namespace: shop
    ownerReferences:
    - apiVersion: example.com/v1
      blockOwnerDeletion: true
      controller: true
      kind: WebPage
      name: hello
      uid: 229a4754-fcac-45b0-a99f-d4c2f3e417da
    resourceVersion: "426"
    uid: edba582c-dda4-401f-bf34-e63652230f58
  spec:
    clusterIP: 10.96.35.111
    clusterIPs:
    - 10.96.35.111
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - port: 80
      protocol: TCP
      targetPort: 80
    selector:
      app.kubernetes.io/instance: hello
      app.kubernetes.io/name: webpage
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - 10.244.0.5
    conditions:
      ready: false
      serving: false
      terminating: false
    nodeName: node
    targetRef:
      kind: Pod
      name: hello-5545977b96-s86hl
      namespace: shop
      uid: 6d343671-6fdb-4292-9b8a-6089e710bf5e
  kind: EndpointSlice
  metadata:
    creationTimestamp: "2025-11-04T03:45:59Z"
    generateName: hello-
    generation: 2
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: hello
      webpages.example.com/part: ""
    managedFields:
    - apiVersion: discovery.k8s.io/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:addressType: {}
        f:endpoints: {}
        f:metadata:
          f:generateName: {}
          f:labels:
            .: {}
            f:endpointslice.kubernetes.io/managed-by: {}
            f:kubernetes.io/service-name: {}
            f:webpages.example.com/part: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"edba582c-dda4-401f-bf34-e63652230f58"}: {}
        f:ports: {}
      manager: kube-controller-manager
      operation: Update
      time: "2025-11-04T03:46:00Z"
    name: hello-2qtb9
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: hello
      uid: edba582c-dda4-401f-bf34-e63652230f58
    resourceVersion: "441"
    uid: 31f60805-cdc4-4da6-8b63-1e79db155540
  ports:
  - name: ""
    port: 80
    protocol: TCP
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations: {}
    creationTimestamp: "2025-11-04T03:45:36Z"
    labels:
      kubernetes.io/metadata.name: shop
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:kubectl.kubernetes.io/last-applied-configuration: {}
          f:labels:
            .: {}
            f:kubernetes.io/metadata.name: {}
      manager: kubectl-client-side-apply
      operation: Update
      time: "2025-11-04T03:45:36Z"
    name: shop
    resourceVersion: "299"
    uid: ed1ccb0b-234c-4fd9-b7e9-0044d59f3611
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  data:
    ca.crt: |
      -----BEGIN CERTIFICATE-----
      MIIDBTCCAe2gAwIBAgIIId8igtdsN9IwDQYJKoZIhvcNAQELBQAwFTETMBEGA1UE
      AxMKa3ViZXJuZXRlczAeFw0yNzAxMDEwMzM5MzBaFw0zNjEyMjkwMzQ0MzBaMBUx
      EzARBgNVBAMTCmt1YmVybmV0ZXMwggEiMA0GCSqGSIb3DQEBAQUAA4IBDwAwggEK
      AoIBAQCg4zaT996rtmL9twXrku0L5rc8+rOPVDqgzD88qADESgIez6ERx+7Syn8N
      OG4uIDSZcDD4kvtc5KJmlGfIUGEijyz3r5Db9yMx6h/O0LH4tn9i/Oem6IEr/B/H
      lEyl3cuBPhaTn7nQBe4eHZutZvk0CqqQjpU4nJyZ8sdQatEKwS4moGM24lu0QV/c
      ag2KJFZC+8JmLzbNlSVKpmy4Pknp/C0OikB1xs811Z9ZayngzeyNZMWe5BzKpqQZ
      HYeBN/aEU39xzflEmjFCljUe6E8zJvnOubdEbKCXPqUP+uk3nOntChYQDKNpFu4+
      MGEnqoPvvc6zz+jccfQ31Fq+JSVRAgMBAAGjWTBXMA4GA1UdDwEB/wQEAwICpDAP
      BgNVHRMBAf8EBTADAQH/MB0GA1UdDgQWBBQoKlyDhXSQqDilPyOoEdYBSYMFdzAV
      BgNVHREEDjAMggprdWJlcm5ldGVzMA0GCSqGSIb3DQEBCwUAA4IBAQAYnmk3UCff
      Q10yrlHcVyhb+D4TJLM5yHWl/rmz0i7SlXsvn0BxujtyaUu/MgNKkQ1MrRF8PB6I
      dnoVn7Y8fbx4Ti7o4kWYSkO87KpvGtgXo0t+sSJ7LmoyQwgT7JcRLpFQjNe/kB9j
      eu8LbKcZbtpoQH3yCN52bBnZjMU6pTHgCJFLuWsieNLyaPlpRGcrBKNip7gjc9/t
      wQM8JIR3M/MbkwcSiziGve7Laa9lBtKgX2sIAfujdxgB7ltbmJn3z2ZdTfXiKbcU
      vmrs2sviESSaXqX8DDWN/KuKkbfucsmMcWOqNikycCkwjo13elCEc95Hg3IBup4c
      VRboAsRACvYz
      -----END CERTIFICATE-----
  kind: ConfigMap
  metadata:
    annotations:
      kubernetes.io/description: Contains a CA bundle that can be used to verify the
        kube-apiserver when using internal endpoints such as the internal service
        IP or kubernetes.default.svc. No other usage is guaranteed across distributions
        of Kubernetes clusters.
    creationTimestamp: "2025-11-04T03:45:36Z"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          .: {}
          f:ca.crt: {}
        f:metadata:
          f:annotations:
            .: {}
            f:kubernetes.io/description: {}
      manager: kube-controller-manager
      operation: Update
      time: "2025-11-04T03:45:36Z"
    name: kube-root-ca.crt
    namespace: shop
    resourceVersion: "300"
    uid: ee480be0-7596-4810-868d-69f205f0db7f
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2025-11-04T03:45:36Z"
    name: default
    namespace: shop
    resourceVersion: "301"
    uid: 9c385da0-80d7-43de-a460-f4d718e0063b
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2025-11-04T03:45:59Z"
  involvedObject:
    apiVersion: apps/v1
    kind: Deployment
    name: hello
    namespace: shop
    resourceVersion: "412"
    uid: 3f0b19a3-a369-4ce7-a644-33580c2abdaf
  kind: Event
  lastTimestamp: "2025-11-04T03:45:59Z"
  message: Scaled up replica set hello-5545977b96 from 0 to 1
  metadata:
    creationTimestamp: "2025-11-04T03:45:59Z"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:count: {}
        f:firstTimestamp: {}
        f:involvedObject: {}
        f:lastTimestamp: {}
        f:message: {}
        f:reason: {}
        f:reportingComponent: {}
        f:source:
          f:component: {}
        f:type: {}
      manager: kube-controller-manager
      operation: Update
      time: "2025-11-04T03:45:59Z"
    name: hello.18f6887a12b08c67
    namespace: shop
    resourceVersion: "415"
    uid: 8370a274-aac7-485c-a375-b90fda945bb8
  reason: ScalingReplicaSet
  reportingComponent: deployment-controller
  reportingInstance: ""
  source:
    component: deployment-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2025-11-04T03:45:59Z"
  involvedObject:
    apiVersion: apps/v1
    kind: ReplicaSet
    name: hello-5545977b96
    namespace: shop
    resourceVersion: "413"
    uid: 42ae1f6b-44e0-4d5f-bc32-3aff964256e9
  kind: Event
  lastTimestamp: "2025-11-04T03:45:59Z"
  message: 'Created pod: hello-5545977b96-s86hl'
  metadata:
    creationTimestamp: "2025-11-04T03:45:59Z"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:count: {}
        f:firstTimestamp: {}
        f:involvedObject: {}
        f:lastTimestamp: {}
        f:message: {}
        f:reason: {}
        f:reportingComponent: {}
        f:source:
          f:component: {}
        f:type: {}
      manager: kube-controller-manager
      operation: Update
      time: "2025-11-04T03:45:59Z"
    name: hello-5545977b96.18f6887a14b107b6
    namespace: shop
    resourceVersion: "419"
    uid: db5b1a4a-b9c0-48b1-8737-2bf354f18586
  reason: SuccessfulCreate
  reportingComponent: replicaset-controller
  reportingInstance: ""
  source:
    component: replicaset-controller
  type: Normal
- action: Binding
  apiVersion: v1
  eventTime: "2025-11-04T03:45:59.114813Z"
  firstTimestamp: null
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: hello-5545977b96-s86hl
    namespace: shop
    resourceVersion: "414"
    uid: 6d343671-6fdb-4292-9b8a-6089e710bf5e
  kind: Event
  lastTimestamp: null
  message: Successfully assigned shop/hello-5545977b96-s86hl to node
  metadata:
    creationTimestamp: "2025-11-04T03:45:59Z"
    managedFields:
    - apiVersion: events.k8s.io/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:action: {}
        f:eventTime: {}
        f:note: {}
        f:reason: {}
        f:regarding: {}
        f:reportingController: {}
        f:reportingInstance: {}
        f:type: {}
      manager: kube-scheduler
      operation: Update
      time: "2025-11-04T03:45:59Z"
    name: hello-5545977b96-s86hl.18f6887a15d5f8e1
    namespace: shop
    resourceVersion: "420"
    uid: f7b4098f-5247-4927-bca5-bae25d1bb97a
  reason: Scheduled
  reportingComponent: default-scheduler
  reportingInstance: default-scheduler-node
  source: {}
  type: Normal
- apiVersion: v1
  count: 3
  eventTime: null
  firstTimestamp: "2025-11-04T03:45:59Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{nginx}
    kind: Pod
    name: hello-5545977b96-s86hl
    namespace: shop
    resourceVersion: "417"
    uid: 6d343671-6fdb-4292-9b8a-6089e710bf5e
  kind: Event
  lastTimestamp: "2025-11-04T03:46:34Z"
  message: Pulling image "nginx:1.29"
  metadata:
    creationTimestamp: "2025-11-04T03:45:59Z"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:count: {}
        f:firstTimestamp: {}
        f:involvedObject: {}
        f:lastTimestamp: {}
        f:message: {}
        f:reason: {}
        f:reportingComponent: {}
        f:reportingInstance: {}
        f:source:
          f:component: {}
          f:host: {}
        f:type: {}
      manager: kubelet
      operation: Update
      time: "2025-11-04T03:46:34Z"
    name: hello-5545977b96-s86hl.18f6887a49671457
    namespace: shop
    resourceVersion: "531"
    uid: 3b29b0dd-66d3-44f8-9f82-9ecb4e74d451
  reason: Pulling
  reportingComponent: kubelet
  reportingInstance: node
  source:
    component: kubelet
    host: node
  type: Normal
- apiVersion: v1
  count: 3
  eventTime: null
  firstTimestamp: "2025-11-04T03:46:00Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{nginx}
    kind: Pod
    name: hello-5545977b96-s86hl
    namespace: shop
    resourceVersion: "417"
    uid: 6d343671-6fdb-4292-9b8a-6089e710bf5e
  kind: Event
  lastTimestamp: "2025-11-04T03:46:34Z"
  message: 'Failed to pull image "nginx:1.29": failed to pull and unpack image "docker.io/library/nginx:1.29":
    failed to resolve reference "docker.io/library/nginx:1.29": connection refused'
  metadata:
    creationTimestamp: "2025-11-04T03:46:00Z"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:count: {}
        f:firstTimestamp: {}
        f:involvedObject: {}
        f:lastTimestamp: {}
        f:message: {}
        f:reason: {}
        f:reportingComponent: {}
        f:reportingInstance: {}
        f:source:
          f:component: {}
          f:host: {}
        f:type: {}
      manager: kubelet
      operation: Update
      time: "2025-11-04T03:46:34Z"
    name: hello-5545977b96-s86hl.18f6887a4ab142bf
    namespace: shop
    resourceVersion: "532"
    uid: 75198aaa-5140-4345-8a86-69c456bc995e
  reason: Failed
  reportingComponent: kubelet
  reportingInstance: node
  source:
    component: kubelet
    host: node
  type: Warning
- apiVersion: v1
  count: 3
  eventTime: null
  firstTimestamp: "2025-11-04T03:46:00Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{nginx}
    kind: Pod
    name: hello-5545977b96-s86hl
    namespace: shop
    resourceVersion: "417"
    uid: 6d343671-6fdb-4292-9b8a-6089e710bf5e
  kind: Event
  lastTimestamp: "2025-11-04T03:46:34Z"
  message: 'Error: ErrImagePull'
  metadata:
    creationTimestamp: "2025-11-04T03:46:00Z"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:count: {}
        f:firstTimestamp: {}
        f:involvedObject: {}
        f:lastTimestamp: {}
        f:message: {}
        f:reason: {}
        f:reportingComponent: {}
        f:reportingInstance: {}
        f:source:
          f:component: {}
          f:host: {}
        f:type: {}
      manager: kubelet
      operation: Update
      time: "2025-11-04T03:46:34Z"
    name: hello-5545977b96-s86hl.18f6887a4ab22841
    namespace: shop
    resourceVersion: "534"
    uid: 0012ae2e-c8a9-4f89-a671-67d0e7f6bb6f
  reason: Failed
  reportingComponent: kubelet
  reportingInstance: node
  source:
    component: kubelet
    host: node
  type: Warning
- apiVersion: v1
  count: 5
  eventTime: null
  firstTimestamp: "2025-11-04T03:46:00Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{nginx}
    kind: Pod
    name: hello-5545977b96-s86hl
    namespace: shop
    resourceVersion: "417"
    uid: 6d343671-6fdb-4292-9b8a-6089e710bf5e
  kind: Event
  lastTimestamp: "2025-11-04T03:47:12Z"
  message: Back-off pulling image "nginx:1.29"
  metadata:
    creationTimestamp: "2025-11-04T03:46:00Z"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:count: {}
        f:firstTimestamp: {}
        f:involvedObject: {}
        f:lastTimestamp: {}
        f:message: {}
        f:reason: {}
        f:reportingComponent: {}
        f:reportingInstance: {}
        f:source:
          f:component: {}
          f:host: {}
        f:type: {}
      manager: kubelet
      operation: Update
      time: "2025-11-04T03:47:12Z"
    name: hello-5545977b96-s86hl.18f6887a75fd47bd
    namespace: shop
    resourceVersion: "597"
    uid: 05871b5a-26d0-423f-9491-9ee4d17238a9
  reason: BackOff
  reportingComponent: kubelet
  reportingInstance: node
  source:
    component: kubelet
    host: node
  type: Normal
- apiVersion: v1
  count: 5
  eventTime: null
  firstTimestamp: "2025-11-04T03:46:00Z"
  involvedObject:
    apiVersion: v1
    fieldPath: spec.containers{nginx}
    kind: Pod
    name: hello-5545977b96-s86hl
    namespace: shop
    resourceVersion: "417"
    uid: 6d343671-6fdb-4292-9b8a-6089e710bf5e
  kind: Event
  lastTimestamp: "2025-11-04T03:47:12Z"
  message: 'Error: ImagePullBackOff'
  metadata:
    creationTimestamp: "2025-11-04T03:46:00Z"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:count: {}
        f:firstTimestamp: {}
        f:involvedObject: {}
        f:lastTimestamp: {}
        f:message: {}
        f:reason: {}
        f:reportingComponent: {}
        f:reportingInstance: {}
        f:source:
          f:component: {}
          f:host: {}
        f:type: {}
      manager: kubelet
      operation: Update
      time: "2025-11-04T03:47:12Z"
    name: hello-5545977b96-s86hl.18f6887a75fde0f4
    namespace: shop
    resourceVersion: "598"
    uid: f47ab5ce-0a83-4dd5-bc74-e410286a6b16
  reason: Failed
  reportingComponent: kubelet
  reportingInstance: node
  source:
    component: kubelet
    host: node
  type: Warning
kind: List
