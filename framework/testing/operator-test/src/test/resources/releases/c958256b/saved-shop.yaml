# Shop savedresourcetest-1f3026/released, saved for TestCluster.load. Do not apply it to a cluster.
# Replaced: the values of Secrets, and the strings in encrypted state. Last-applied annotations are left out.
# Also replaced: copies of Secret values in ConfigMap default/released-listing.
# Review before sharing: specs, ConfigMaps, environment variables, annotations, status messages, Events, node names, addresses, checksums that other tools computed, and the numbers, constants and map keys in state. A copy of a Secret's value stays if it has fewer than 8 characters or consists of names in the file.
# Incomplete: no Davit operator has reported the related objects. Add what the operator reads with --include.
apiVersion: v1
items:
- apiVersion: saved.example.com/v1
  kind: Shop
  metadata:
    annotations:
      shops.saved.example.com/external-state: redacted:{"revision":4,"calls":{"account":{"idempotencyKey":"217b7031-be66-34d0-9a46-a05c6a565c3c","result":"{\"id\":\"account-1\",\"apiKey\":\"redacted0007\"}"}},"milestone":2}
    creationTimestamp: "2027-01-01T22:21:03Z"
    finalizers:
    - shops.saved.example.com/finalizer
    generation: 1
    managedFields:
    - apiVersion: saved.example.com/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:disk: {}
      manager: davit-test
      operation: Apply
      time: "2027-01-01T22:21:03Z"
    - apiVersion: saved.example.com/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:account: {}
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
            k:{"type":"shops.saved.example.com/StateRecorded"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:observedGeneration: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:observedGeneration: {}
      manager: shops.saved.example.com
      operation: Apply
      subresource: status
      time: "2027-01-01T22:21:19Z"
    - apiVersion: saved.example.com/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:shops.saved.example.com/external-state: {}
          f:finalizers:
            .: {}
            v:"shops.saved.example.com/finalizer": {}
      manager: shops.saved.example.com
      operation: Update
      time: "2027-01-01T22:21:03Z"
    name: released
    namespace: savedresourcetest-1f3026
    resourceVersion: "259"
    uid: e1cbe0c8-78c3-434b-a51a-0db3284c96f0
  spec:
    disk: fast
  status:
    account: account-1
    conditions:
    - lastTransitionTime: "2027-01-01T22:21:03Z"
      message: 'server: Pod savedresourcetest-1f3026/released-589d7cb46d-gb64w: Unschedulable:
        it cannot be scheduled: 0/1 nodes are available: 1 node(s) didn''t match Pod''s
        node affinity/selector. no new claims to deallocate, preemption: 0/1 nodes
        are available: 1 Preemption is not helpful for scheduling.; server: Deployment
        savedresourcetest-1f3026/released: 0 of 1 replicas are available'
      observedGeneration: 1
      reason: Unschedulable
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T22:21:03Z"
      message: 'server: Pod savedresourcetest-1f3026/released-589d7cb46d-gb64w: Unschedulable:
        it cannot be scheduled: 0/1 nodes are available: 1 node(s) didn''t match Pod''s
        node affinity/selector. no new claims to deallocate, preemption: 0/1 nodes
        are available: 1 Preemption is not helpful for scheduling.; server: Deployment
        savedresourcetest-1f3026/released: 0 of 1 replicas are available'
      observedGeneration: 1
      reason: Unschedulable
      status: "True"
      type: Reconciling
    - lastTransitionTime: "2027-01-01T22:21:03Z"
      message: External work is recorded in the annotation shops.saved.example.com/external-state
      observedGeneration: 1
      reason: Recorded:d6597287:2
      status: "True"
      type: shops.saved.example.com/StateRecorded
    observedGeneration: 1
- apiVersion: v1
  data:
    header: Bearer redacted0005
  kind: ConfigMap
  metadata:
    annotations:
      shops.saved.example.com/origin: released/default/released-listing
      shops.saved.example.com/resource: savedresourcetest-1f3026/released
    creationTimestamp: "2027-01-01T22:21:03Z"
    labels:
      shops.saved.example.com/part: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          f:header: {}
        f:metadata:
          f:annotations:
            f:shops.saved.example.com/origin: {}
            f:shops.saved.example.com/resource: {}
          f:labels:
            f:shops.saved.example.com/part: {}
      manager: shops.saved.example.com
      operation: Apply
      time: "2027-01-01T22:21:03Z"
    name: released-listing
    namespace: default
    resourceVersion: "239"
    uid: redacted-df6b5dd583d46b3d-2
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
      shops.saved.example.com/origin: released/released
    creationTimestamp: "2027-01-01T22:21:03Z"
    generation: 1
    labels:
      shops.saved.example.com/part: ""
    managedFields:
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:shops.saved.example.com/origin: {}
          f:labels:
            f:shops.saved.example.com/part: {}
          f:ownerReferences:
            k:{"uid":"e1cbe0c8-78c3-434b-a51a-0db3284c96f0"}: {}
        f:spec:
          f:selector: {}
          f:template:
            f:metadata:
              f:annotations:
                f:shops.saved.example.com/checksum: {}
              f:labels:
                f:shop: {}
            f:spec:
              f:containers:
                k:{"name":"app"}:
                  .: {}
                  f:args: {}
                  f:image: {}
                  f:name: {}
              f:nodeSelector: {}
      manager: shops.saved.example.com
      operation: Apply
      time: "2027-01-01T22:21:03Z"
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
          f:terminatingReplicas: {}
          f:unavailableReplicas: {}
          f:updatedReplicas: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2027-01-01T22:21:04Z"
    name: released
    namespace: savedresourcetest-1f3026
    ownerReferences:
    - apiVersion: saved.example.com/v1
      blockOwnerDeletion: true
      controller: true
      kind: Shop
      name: released
      uid: e1cbe0c8-78c3-434b-a51a-0db3284c96f0
    resourceVersion: "252"
    uid: b42a5b60-4e4d-4a8c-95ed-ab3bc7cda757
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        shop: released
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        annotations:
          shops.saved.example.com/checksum: dfa8a3d90bb169a9
        labels:
          shop: released
      spec:
        containers:
        - args:
          - --themes=1
          image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeSelector:
          disk: fast
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T22:21:03Z"
      lastUpdateTime: "2027-01-01T22:21:03Z"
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: "False"
      type: Available
    - lastTransitionTime: "2027-01-01T22:21:03Z"
      lastUpdateTime: "2027-01-01T22:21:04Z"
      message: ReplicaSet "released-589d7cb46d" is progressing.
      reason: ReplicaSetUpdated
      status: "True"
      type: Progressing
    observedGeneration: 1
    replicas: 1
    terminatingReplicas: 0
    unavailableReplicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "1"
      deployment.kubernetes.io/max-replicas: "2"
      deployment.kubernetes.io/revision: "1"
      shops.saved.example.com/origin: released/released
    creationTimestamp: "2027-01-01T22:21:03Z"
    generation: 1
    labels:
      pod-template-hash: 589d7cb46d
      shop: released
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
            f:shops.saved.example.com/origin: {}
          f:labels:
            .: {}
            f:pod-template-hash: {}
            f:shop: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"b42a5b60-4e4d-4a8c-95ed-ab3bc7cda757"}: {}
        f:spec:
          f:replicas: {}
          f:selector: {}
          f:template:
            f:metadata:
              f:annotations:
                .: {}
                f:shops.saved.example.com/checksum: {}
              f:labels:
                .: {}
                f:pod-template-hash: {}
                f:shop: {}
            f:spec:
              f:containers:
                k:{"name":"app"}:
                  .: {}
                  f:args: {}
                  f:image: {}
                  f:imagePullPolicy: {}
                  f:name: {}
                  f:resources: {}
                  f:terminationMessagePath: {}
                  f:terminationMessagePolicy: {}
              f:dnsPolicy: {}
              f:nodeSelector: {}
              f:restartPolicy: {}
              f:schedulerName: {}
              f:securityContext: {}
              f:terminationGracePeriodSeconds: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-01T22:21:03Z"
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:fullyLabeledReplicas: {}
          f:observedGeneration: {}
          f:replicas: {}
          f:terminatingReplicas: {}
      manager: kube-controller-manager
      operation: Update
      subresource: status
      time: "2027-01-01T22:21:04Z"
    name: released-589d7cb46d
    namespace: savedresourcetest-1f3026
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: released
      uid: b42a5b60-4e4d-4a8c-95ed-ab3bc7cda757
    resourceVersion: "249"
    uid: 198ec141-7b2e-4b11-a9ac-16b0de284ea6
  spec:
    replicas: 1
    selector:
      matchLabels:
        pod-template-hash: 589d7cb46d
        shop: released
    template:
      metadata:
        annotations:
          shops.saved.example.com/checksum: dfa8a3d90bb169a9
        labels:
          pod-template-hash: 589d7cb46d
          shop: released
      spec:
        containers:
        - args:
          - --themes=1
          image: app
          imagePullPolicy: Always
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        nodeSelector:
          disk: fast
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    fullyLabeledReplicas: 1
    observedGeneration: 1
    replicas: 1
    terminatingReplicas: 0
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      shops.saved.example.com/checksum: dfa8a3d90bb169a9
    creationTimestamp: "2027-01-01T22:21:03Z"
    generateName: released-589d7cb46d-
    generation: 1
    labels:
      pod-template-hash: 589d7cb46d
      shop: released
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            .: {}
            f:shops.saved.example.com/checksum: {}
          f:generateName: {}
          f:labels:
            .: {}
            f:pod-template-hash: {}
            f:shop: {}
          f:ownerReferences:
            .: {}
            k:{"uid":"198ec141-7b2e-4b11-a9ac-16b0de284ea6"}: {}
        f:spec:
          f:containers:
            k:{"name":"app"}:
              .: {}
              f:args: {}
              f:image: {}
              f:imagePullPolicy: {}
              f:name: {}
              f:resources: {}
              f:terminationMessagePath: {}
              f:terminationMessagePolicy: {}
          f:dnsPolicy: {}
          f:enableServiceLinks: {}
          f:nodeSelector: {}
          f:restartPolicy: {}
          f:schedulerName: {}
          f:securityContext: {}
          f:terminationGracePeriodSeconds: {}
      manager: kube-controller-manager
      operation: Update
      time: "2027-01-01T22:21:03Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            .: {}
            k:{"type":"PodScheduled"}:
              .: {}
              f:lastProbeTime: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: fabric8-kubernetes-client
      operation: Update
      subresource: status
      time: "2027-01-01T22:21:04Z"
    name: released-589d7cb46d-gb64w
    namespace: savedresourcetest-1f3026
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: released-589d7cb46d
      uid: 198ec141-7b2e-4b11-a9ac-16b0de284ea6
    resourceVersion: "254"
    uid: ae72293d-d328-49b6-b6c4-900bc17b7d70
  spec:
    containers:
    - args:
      - --themes=1
      image: app
      imagePullPolicy: Always
      name: app
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bdvcw
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeSelector:
      disk: fast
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
    - name: kube-api-access-bdvcw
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
      lastTransitionTime: "2027-01-01T22:21:04Z"
      message: '0/1 nodes are available: 1 node(s) didn''t match Pod''s node affinity/selector.
        no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption
        is not helpful for scheduling.'
      reason: Unschedulable
      status: "False"
      type: PodScheduled
    phase: Pending
    qosClass: BestEffort
- apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata:
    annotations:
      shops.saved.example.com/origin: released/shop-released
      shops.saved.example.com/resource: savedresourcetest-1f3026/released
    creationTimestamp: "2027-01-01T22:21:03Z"
    generation: 1
    labels:
      shops.saved.example.com/part: ""
    managedFields:
    - apiVersion: scheduling.k8s.io/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:shops.saved.example.com/origin: {}
            f:shops.saved.example.com/resource: {}
          f:labels:
            f:shops.saved.example.com/part: {}
        f:value: {}
      manager: shops.saved.example.com
      operation: Apply
      time: "2027-01-01T22:21:03Z"
    name: shop-released
    resourceVersion: "240"
    uid: 1a713d16-2aab-452d-ace4-9938a35b7ea2
  preemptionPolicy: PreemptLowerPriority
  value: 1
- apiVersion: v1
  data:
    password: cmVkYWN0ZWQwMDAx
    user: cmVkYWN0ZWQwMDAz
  kind: Secret
  metadata:
    annotations:
      shops.saved.example.com/origin: released/released
    creationTimestamp: "2027-01-01T22:21:03Z"
    labels:
      shops.saved.example.com/part: ""
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:data:
          f:password: {}
          f:user: {}
        f:metadata:
          f:annotations:
            f:shops.saved.example.com/origin: {}
          f:labels:
            f:shops.saved.example.com/part: {}
          f:ownerReferences:
            k:{"uid":"e1cbe0c8-78c3-434b-a51a-0db3284c96f0"}: {}
      manager: shops.saved.example.com
      operation: Apply
      time: "2027-01-01T22:21:03Z"
    name: released
    namespace: savedresourcetest-1f3026
    ownerReferences:
    - apiVersion: saved.example.com/v1
      blockOwnerDeletion: true
      controller: true
      kind: Shop
      name: released
      uid: e1cbe0c8-78c3-434b-a51a-0db3284c96f0
    resourceVersion: "238"
    uid: redacted-33e24d25c708d45a-0
  type: Opaque
- apiVersion: v1
  data:
    token: cmVkYWN0ZWQwMDA1
  kind: Secret
  metadata:
    annotations: {}
    creationTimestamp: "2027-01-01T22:21:02Z"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:stringData:
          f:token: {}
      manager: davit-test
      operation: Apply
      time: "2027-01-01T22:21:02Z"
    name: login
    namespace: savedresourcetest-1f3026
    resourceVersion: "231"
    uid: redacted-a28e81a64ff5cd93-1
  type: Opaque
- apiVersion: v1
  kind: ConfigMap
  metadata:
    creationTimestamp: "2027-01-01T22:21:02Z"
    labels:
      active: "true"
      theme: "true"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:active: {}
            f:theme: {}
      manager: davit-test
      operation: Apply
      time: "2027-01-01T22:21:02Z"
    name: dark
    namespace: savedresourcetest-1f3026
    resourceVersion: "232"
    uid: 67b82f44-3825-487a-981f-b846825d9e53
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2027-01-01T22:21:02Z"
    labels:
      app.kubernetes.io/managed-by: davit-test
      kubernetes.io/metadata.name: savedresourcetest-1f3026
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            .: {}
            f:app.kubernetes.io/managed-by: {}
            f:kubernetes.io/metadata.name: {}
      manager: fabric8-kubernetes-client
      operation: Update
      time: "2027-01-01T22:21:02Z"
    name: savedresourcetest-1f3026
    resourceVersion: "226"
    uid: 2f318f1b-0832-4d92-afb8-a214c3700124
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2027-01-01T22:20:56Z"
    labels:
      kubernetes.io/metadata.name: default
    name: default
    resourceVersion: "5"
    uid: 11e39b74-c8e2-48b1-9f9a-1a30eda1ec43
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  data:
    ca.crt: |
      -----BEGIN CERTIFICATE-----
      MIIBiDCCAS2gAwIBAgIQMmUvY2Ha/f33H5gPMTrPfjAKBggqhkjOPQQDAjATMREw
      DwYDVQQDDAhkYXZpdC1jYTAeFw0yNzAxMDEyMjE1NTRaFw0zNjEyMjkyMjIwNTRa
      MBMxETAPBgNVBAMMCGRhdml0LWNhMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE
      x1JG4SM5u6JYUKeBFJgAYZpeZN91v0dZsLrMLcmOCIRIOIeTmKCLk5zL4Q9a6w73
      c9LtJ/2M7GNv8TkteoV8iqNjMGEwHQYDVR0OBBYEFOWA0kzUn7K394EFwYAwwe6d
      PRhXMB8GA1UdIwQYMBaAFOWA0kzUn7K394EFwYAwwe6dPRhXMA8GA1UdEwEB/wQF
      MAMBAf8wDgYDVR0PAQH/BAQDAgGGMAoGCCqGSM49BAMCA0kAMEYCIQDeI/pyH2iC
      JSxn2sGlC+qcYusluAkQnrLJ0Pn/mfIstgIhANMfikohqtcRcyJ/70DIdCm9Xc9h
      XIZIHuAlwN1t2ttO
      -----END CERTIFICATE-----
  kind: ConfigMap
  metadata:
    annotations:
      kubernetes.io/description: Contains a CA bundle that can be used to verify the
        kube-apiserver when using internal endpoints such as the internal service
        IP or kubernetes.default.svc. No other usage is guaranteed across distributions
        of Kubernetes clusters.
    creationTimestamp: "2027-01-01T22:21:02Z"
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
      manager: fabric8-kubernetes-client
      operation: Update
      time: "2027-01-01T22:21:02Z"
    name: kube-root-ca.crt
    namespace: savedresourcetest-1f3026
    resourceVersion: "227"
    uid: 98eb6027-84c0-405a-ac0e-943d8dd7b84a
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: "2027-01-01T22:21:02Z"
    name: default
    namespace: savedresourcetest-1f3026
    resourceVersion: "228"
    uid: 8e1ebd21-ff73-4ea3-9fc4-81d16d6396f4
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:21:19Z"
  involvedObject:
    apiVersion: saved.example.com/v1
    kind: Shop
    name: released
    namespace: savedresourcetest-1f3026
    resourceVersion: "255"
    uid: e1cbe0c8-78c3-434b-a51a-0db3284c96f0
  kind: Event
  lastTimestamp: "2027-01-01T22:21:19Z"
  message: 'Pod savedresourcetest-1f3026/released-589d7cb46d-gb64w: Unschedulable:
    it cannot be scheduled: 0/1 nodes are available: 1 node(s) didn''t match Pod''s
    node affinity/selector. no new claims to deallocate, preemption: 0/1 nodes are
    available: 1 Preemption is not helpful for scheduling.'
  metadata:
    creationTimestamp: "2027-01-01T22:21:19Z"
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
        f:type: {}
      manager: shops.saved.example.com
      operation: Update
      time: "2027-01-01T22:21:19Z"
    name: released.18f6c5572996a98c
    namespace: savedresourcetest-1f3026
    resourceVersion: "258"
    uid: 33ad3b36-113c-4c58-beb1-eadf02e1e566
  reason: Unschedulable
  reportingComponent: shops.saved.example.com
  reportingInstance: 773d2cb4-3ffd-4080-a220-20fdafed81fd
  source:
    component: shops.saved.example.com
  type: Warning
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:21:03Z"
  involvedObject:
    apiVersion: apps/v1
    kind: Deployment
    name: released
    namespace: savedresourcetest-1f3026
    resourceVersion: "241"
    uid: b42a5b60-4e4d-4a8c-95ed-ab3bc7cda757
  kind: Event
  lastTimestamp: "2027-01-01T22:21:03Z"
  message: Scaled up replica set released-589d7cb46d from 0 to 1
  metadata:
    creationTimestamp: "2027-01-01T22:21:03Z"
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
        f:type: {}
      manager: deployment-controller
      operation: Update
      time: "2027-01-01T22:21:03Z"
    name: released.18f6c5538ab8bb02
    namespace: savedresourcetest-1f3026
    resourceVersion: "244"
    uid: 621518bf-fe02-48cc-8531-edfd417971a0
  reason: ScalingReplicaSet
  reportingComponent: deployment-controller
  reportingInstance: 0c11be61-327a-4bc8-82d2-94b46f704903
  source:
    component: deployment-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:21:04Z"
  involvedObject:
    apiVersion: apps/v1
    kind: ReplicaSet
    name: released-589d7cb46d
    namespace: savedresourcetest-1f3026
    resourceVersion: "242"
    uid: 198ec141-7b2e-4b11-a9ac-16b0de284ea6
  kind: Event
  lastTimestamp: "2027-01-01T22:21:04Z"
  message: 'Created pod: released-589d7cb46d-gb64w'
  metadata:
    creationTimestamp: "2027-01-01T22:21:04Z"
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
        f:type: {}
      manager: replicaset-controller
      operation: Update
      time: "2027-01-01T22:21:04Z"
    name: released-589d7cb46d.18f6c55398e96053
    namespace: savedresourcetest-1f3026
    resourceVersion: "250"
    uid: 1f723500-1ee9-43e4-8599-5c66d47a3a20
  reason: SuccessfulCreate
  reportingComponent: replicaset-controller
  reportingInstance: f1243766-550e-49c6-a264-84d9bcc394cd
  source:
    component: replicaset-controller
  type: Normal
- apiVersion: v1
  count: 1
  eventTime: null
  firstTimestamp: "2027-01-01T22:21:04Z"
  involvedObject:
    apiVersion: v1
    kind: Pod
    name: released-589d7cb46d-gb64w
    namespace: savedresourcetest-1f3026
    resourceVersion: "247"
    uid: ae72293d-d328-49b6-b6c4-900bc17b7d70
  kind: Event
  lastTimestamp: "2027-01-01T22:21:04Z"
  message: '0/1 nodes are available: 1 node(s) didn''t match Pod''s node affinity/selector.
    no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption
    is not helpful for scheduling.'
  metadata:
    creationTimestamp: "2027-01-01T22:21:04Z"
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
        f:type: {}
      manager: default-scheduler
      operation: Update
      time: "2027-01-01T22:21:04Z"
    name: released-589d7cb46d-gb64w.18f6c5539e59c359
    namespace: savedresourcetest-1f3026
    resourceVersion: "253"
    uid: 5fed6a52-106b-4d90-a0cb-d607dc160e71
  reason: FailedScheduling
  reportingComponent: default-scheduler
  reportingInstance: c203a2e6-a31b-4f8c-ab90-23accad0ff21
  source:
    component: default-scheduler
  type: Warning
kind: List
