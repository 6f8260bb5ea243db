about: An empty map where there was none changes no generation and nothing that may not change; a network policy counts it all the same.
steps:
- id: class
  do: POST /apis/storage.k8s.io/v1/storageclasses
  body:
    metadata:
      name: ${id}
    provisioner: x.y
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: StorageClass
      apiVersion: storage.k8s.io/v1
      metadata:
        name: <id>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
      provisioner: x.y
      reclaimPolicy: Delete
      volumeBindingMode: Immediate
- id: class-empty
  do: PATCH /apis/storage.k8s.io/v1/storageclasses/${id}
  headers:
    Content-Type: application/merge-patch+json
  body:
    parameters: {}
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: StorageClass
      apiVersion: storage.k8s.io/v1
      metadata:
        name: <id>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
      provisioner: x.y
      reclaimPolicy: Delete
      volumeBindingMode: Immediate
- id: deployment
  do: POST /apis/apps/v1/namespaces/${ns}/deployments
  body:
    metadata:
      name: d
    spec:
      selector:
        matchLabels:
          a: b
      template:
        metadata:
          labels:
            a: b
        spec:
          containers:
          - name: c
            image: i
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Deployment
      apiVersion: apps/v1
      metadata:
        name: d
        namespace: <ns>
        uid: <uid:2>
        resourceVersion: <rv:2>
        generation: 1
        creationTimestamp: <time>
      spec:
        replicas: 1
        selector:
          matchLabels:
            a: b
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - name: c
              image: i
              resources: {}
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              imagePullPolicy: Always
            restartPolicy: Always
            terminationGracePeriodSeconds: 30
            dnsPolicy: ClusterFirst
            securityContext: {}
            schedulerName: default-scheduler
        strategy:
          type: RollingUpdate
          rollingUpdate:
            maxUnavailable: 25%
            maxSurge: 25%
        revisionHistoryLimit: 10
        progressDeadlineSeconds: 600
      status: {}
- id: deployment-empty
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      template:
        spec:
          nodeSelector: {}
          overhead: {}
          tolerations: []
          containers:
          - name: c
            image: i
            resources:
              limits: {}
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Deployment
      apiVersion: apps/v1
      metadata:
        name: d
        namespace: <ns>
        uid: <uid:2>
        resourceVersion: <rv:2>
        generation: 1
        creationTimestamp: <time>
      spec:
        replicas: 1
        selector:
          matchLabels:
            a: b
        template:
          metadata:
            labels:
              a: b
          spec:
            containers:
            - name: c
              image: i
              resources: {}
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              imagePullPolicy: Always
            restartPolicy: Always
            terminationGracePeriodSeconds: 30
            dnsPolicy: ClusterFirst
            securityContext: {}
            schedulerName: default-scheduler
        strategy:
          type: RollingUpdate
          rollingUpdate:
            maxUnavailable: 25%
            maxSurge: 25%
        revisionHistoryLimit: 10
        progressDeadlineSeconds: 600
      status: {}
- id: policy
  do: POST /apis/networking.k8s.io/v1/namespaces/${ns}/networkpolicies
  body:
    metadata:
      name: n
    spec:
      podSelector: {}
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: NetworkPolicy
      apiVersion: networking.k8s.io/v1
      metadata:
        name: n
        namespace: <ns>
        uid: <uid:3>
        resourceVersion: <rv:3>
        generation: 1
        creationTimestamp: <time>
      spec:
        podSelector: {}
        policyTypes:
        - Ingress
- id: policy-empty
  do: PATCH /apis/networking.k8s.io/v1/namespaces/${ns}/networkpolicies/n
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      podSelector:
        matchLabels: {}
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: NetworkPolicy
      apiVersion: networking.k8s.io/v1
      metadata:
        name: n
        namespace: <ns>
        uid: <uid:3>
        resourceVersion: <rv:4>
        generation: 2
        creationTimestamp: <time>
      spec:
        podSelector: {}
        policyTypes:
        - Ingress
- id: claim
  do: POST /api/v1/namespaces/${ns}/persistentvolumeclaims
  body:
    metadata:
      name: p
    spec:
      accessModes:
      - ReadWriteOnce
      storageClassName: x
      resources:
        requests:
          storage: 1Gi
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: PersistentVolumeClaim
      apiVersion: v1
      metadata:
        name: p
        namespace: <ns>
        uid: <uid:4>
        resourceVersion: <rv:5>
        creationTimestamp: <time>
        finalizers:
        - kubernetes.io/pvc-protection
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
        storageClassName: x
        volumeMode: Filesystem
      status:
        phase: Pending
- id: claim-first-update
  do: PATCH /api/v1/namespaces/${ns}/persistentvolumeclaims/p
  headers:
    Content-Type: application/merge-patch+json
  body: {}
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: PersistentVolumeClaim
      apiVersion: v1
      metadata:
        name: p
        namespace: <ns>
        uid: <uid:4>
        resourceVersion: <rv:6>
        creationTimestamp: <time>
        finalizers:
        - kubernetes.io/pvc-protection
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
        storageClassName: x
        volumeMode: Filesystem
      status:
        phase: Pending
- id: claim-second-update
  do: PATCH /api/v1/namespaces/${ns}/persistentvolumeclaims/p
  headers:
    Content-Type: application/merge-patch+json
  body: {}
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: PersistentVolumeClaim
      apiVersion: v1
      metadata:
        name: p
        namespace: <ns>
        uid: <uid:4>
        resourceVersion: <rv:6>
        creationTimestamp: <time>
        finalizers:
        - kubernetes.io/pvc-protection
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
        storageClassName: x
        volumeMode: Filesystem
      status:
        phase: Pending
- id: claim-diff
  do: PATCH /api/v1/namespaces/${ns}/persistentvolumeclaims/p
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      selector:
        matchLabels: {}
      accessModes:
      - ReadOnlyMany
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: |
        PersistentVolumeClaim "p" is invalid: spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
        @@ -1,8 +1,8 @@
         {
          "AccessModes": [
        -  "ReadWriteOnce"
        +  "ReadOnlyMany"
          ],
        - "Selector": null,
        + "Selector": {},
          "Resources": {
           "Limits": null,
           "Requests": {
      reason: Invalid
      details:
        name: p
        kind: PersistentVolumeClaim
        causes:
        - reason: FieldValueForbidden
          message: |
            Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
            @@ -1,8 +1,8 @@
             {
              "AccessModes": [
            -  "ReadWriteOnce"
            +  "ReadOnlyMany"
              ],
            - "Selector": null,
            + "Selector": {},
              "Resources": {
               "Limits": null,
               "Requests": {
          field: spec
      code: 422
- id: job
  do: POST /apis/batch/v1/namespaces/${ns}/jobs
  body:
    metadata:
      name: j
      labels: {}
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: c
            image: i
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Job
      apiVersion: batch/v1
      metadata:
        name: j
        namespace: <ns>
        uid: <uid:5>
        resourceVersion: <rv:7>
        generation: 1
        creationTimestamp: <time>
        labels:
          batch.kubernetes.io/controller-uid: <uid:5>
          batch.kubernetes.io/job-name: j
          controller-uid: <uid:5>
          job-name: j
      spec:
        parallelism: 1
        completions: 1
        backoffLimit: 6
        selector:
          matchLabels:
            batch.kubernetes.io/controller-uid: <uid:5>
        manualSelector: false
        template:
          metadata:
            labels:
              batch.kubernetes.io/controller-uid: <uid:5>
              batch.kubernetes.io/job-name: j
              controller-uid: <uid:5>
              job-name: j
          spec:
            containers:
            - name: c
              image: i
              resources: {}
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              imagePullPolicy: Always
            restartPolicy: Never
            terminationGracePeriodSeconds: 30
            dnsPolicy: ClusterFirst
            securityContext: {}
            schedulerName: default-scheduler
        completionMode: NonIndexed
        suspend: false
        podReplacementPolicy: TerminatingOrFailed
      status: {}
- id: job-overhead
  do: PATCH /apis/batch/v1/namespaces/${ns}/jobs/j
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      template:
        spec:
          overhead: {}
          nodeSelector: {}
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Job
      apiVersion: batch/v1
      metadata:
        name: j
        namespace: <ns>
        uid: <uid:5>
        resourceVersion: <rv:8>
        generation: 1
        creationTimestamp: <time>
        labels:
          batch.kubernetes.io/controller-uid: <uid:5>
          batch.kubernetes.io/job-name: j
          controller-uid: <uid:5>
          job-name: j
      spec:
        parallelism: 1
        completions: 1
        backoffLimit: 6
        selector:
          matchLabels:
            batch.kubernetes.io/controller-uid: <uid:5>
        manualSelector: false
        template:
          metadata:
            labels:
              batch.kubernetes.io/controller-uid: <uid:5>
              batch.kubernetes.io/job-name: j
              controller-uid: <uid:5>
              job-name: j
          spec:
            containers:
            - name: c
              image: i
              resources: {}
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              imagePullPolicy: Always
            restartPolicy: Never
            terminationGracePeriodSeconds: 30
            dnsPolicy: ClusterFirst
            securityContext: {}
            schedulerName: default-scheduler
        completionMode: NonIndexed
        suspend: false
        podReplacementPolicy: TerminatingOrFailed
      status: {}
- id: no-job
  do: DELETE /apis/batch/v1/namespaces/${ns}/jobs/nope
  answer:
    code: 404
    headers:
      content-type: application/json
      warning:
      - 299 - "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan
        to suppress this warning"
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: jobs.batch "nope" not found
      reason: NotFound
      details:
        name: nope
        group: batch
        kind: jobs
      code: 404
- id: event
  do: POST /api/v1/namespaces/${ns}/events
  body:
    metadata:
      name: e
    involvedObject:
      kind: Pod
      name: x
      namespace: ${ns}
    reason: a
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Event
      apiVersion: v1
      metadata:
        name: e
        namespace: <ns>
        uid: <uid:6>
        resourceVersion: <rv:9>
        creationTimestamp: <time>
      involvedObject:
        kind: Pod
        namespace: <ns>
        name: x
      reason: a
      source: {}
      firstTimestamp: null
      lastTimestamp: null
      eventTime: null
      reportingComponent: ''
      reportingInstance: ''
- id: event-deleted
  do: DELETE /api/v1/namespaces/${ns}/events/e?propagationPolicy=Foreground
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Success
      details:
        name: e
        kind: events
        uid: <uid:6>
- id: resource-claim
  do: POST /apis/resource.k8s.io/v1/namespaces/${ns}/resourceclaims
  body:
    metadata:
      name: c
    spec:
      devices: {}
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ResourceClaim
      apiVersion: resource.k8s.io/v1
      metadata:
        name: c
        namespace: <ns>
        uid: <uid:7>
        resourceVersion: <rv:10>
        creationTimestamp: <time>
      spec:
        devices:
          requests: null
      status: {}
- id: resource-claim-spec
  do: PATCH /apis/resource.k8s.io/v1/namespaces/${ns}/resourceclaims/c
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      devices:
        requests:
        - name: r
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceClaim.resource.k8s.io "c" is invalid: spec: Invalid value: {"Devices":{"Requests":[{"Name":"r","Exactly":null,"FirstAvailable":null}],"Constraints":null,"Config":null}}:
        field is immutable'
      reason: Invalid
      details:
        name: c
        group: resource.k8s.io
        kind: ResourceClaim
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: {"Devices":{"Requests":[{"Name":"r","Exactly":null,"FirstAvailable":null}],"Constraints":null,"Config":null}}:
            field is immutable'
          field: spec
      code: 422
- id: resource-claim-reserved
  do: PATCH /apis/resource.k8s.io/v1/namespaces/${ns}/resourceclaims/c/status
  headers:
    Content-Type: application/merge-patch+json
  body:
    status:
      reservedFor:
      - resource: pods
        name: p
        uid: u
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'ResourceClaim.resource.k8s.io "c" is invalid: status.reservedFor: Forbidden: may not be specified when `allocated` is not set'
      reason: Invalid
      details:
        name: c
        group: resource.k8s.io
        kind: ResourceClaim
        causes:
        - reason: FieldValueForbidden
          message: 'Forbidden: may not be specified when `allocated` is not set'
          field: status.reservedFor
      code: 422
- id: service
  do: POST /api/v1/namespaces/${ns}/services
  body:
    metadata:
      name: s
    spec:
      type: LoadBalancer
      ports:
      - port: 80
        name: a
      - port: 81
        name: b
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Service
      apiVersion: v1
      metadata:
        name: s
        namespace: <ns>
        uid: <uid:8>
        resourceVersion: <rv:11>
        creationTimestamp: <time>
      spec:
        ports:
        - name: a
          protocol: TCP
          port: 80
          targetPort: 80
          nodePort: <port:1>
        - name: b
          protocol: TCP
          port: 81
          targetPort: 81
          nodePort: <port:2>
        clusterIP: <ip:1>
        clusterIPs:
        - <ip:1>
        type: LoadBalancer
        sessionAffinity: None
        externalTrafficPolicy: Cluster
        ipFamilies:
        - IPv4
        ipFamilyPolicy: SingleStack
        allocateLoadBalancerNodePorts: true
        internalTrafficPolicy: Cluster
      status:
        loadBalancer: {}
- id: service-doubled
  do: PATCH /api/v1/namespaces/${ns}/services/s
  headers:
    Content-Type: application/merge-patch+json
  body:
    spec:
      ports:
      - port: 80
      - port: 80
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'Service "s" is invalid: [spec.ports[0].name: Required value, spec.ports[1].name: Required value, spec.ports[1]: Duplicate value:
        {"Name":"","Protocol":"TCP","AppProtocol":null,"Port":80,"TargetPort":0,"NodePort":0}]'
      reason: Invalid
      details:
        name: s
        kind: Service
        causes:
        - reason: FieldValueRequired
          message: Required value
          field: spec.ports[0].name
        - reason: FieldValueRequired
          message: Required value
          field: spec.ports[1].name
        - reason: FieldValueDuplicate
          message: 'Duplicate value: {"Name":"","Protocol":"TCP","AppProtocol":null,"Port":80,"TargetPort":0,"NodePort":0}'
          field: spec.ports[1]
      code: 422
- id: dry-node-ports
  do: POST /api/v1/namespaces/${ns}/services?dryRun=All
  body:
    metadata:
      name: t
    spec:
      type: NodePort
      ports:
      - port: 80
        name: a
      - port: 81
        name: b
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Service
      apiVersion: v1
      metadata:
        name: t
        namespace: <ns>
        uid: <uid:9>
        creationTimestamp: <time>
      spec:
        ports:
        - name: a
          protocol: TCP
          port: 80
          targetPort: 80
          nodePort: <port:3>
        - name: b
          protocol: TCP
          port: 81
          targetPort: 81
          nodePort: <port:4>
        clusterIP: <ip:2>
        clusterIPs:
        - <ip:2>
        type: NodePort
        sessionAffinity: None
        externalTrafficPolicy: Cluster
        ipFamilies:
        - IPv4
        ipFamilyPolicy: SingleStack
        internalTrafficPolicy: Cluster
      status:
        loadBalancer: {}
- id: copied-into-itself
  do: PATCH /apis/apps/v1/namespaces/${ns}/deployments/d
  headers:
    Content-Type: application/json-patch+json
  body:
  - op: copy
    from: /spec/template/spec/containers/0
    path: /spec/template/spec/containers/0/image
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: ' "" is invalid: patch: Invalid value: "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:2>\",\"resourceVersion\":\"<rv:2>\",\"generation\":1,\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"progressDeadlineSeconds\":600,\"replicas\":1,\"revisionHistoryLimit\":10,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"image\":{\"image\":\"i\",\"imagePullPolicy\":\"Always\",\"name\":\"c\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\"},\"imagePullPolicy\":\"Always\",\"name\":\"c\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\"}],\"dnsPolicy\":\"ClusterFirst\",\"restartPolicy\":\"Always\",\"schedulerName\":\"default-scheduler\",\"securityContext\":{},\"terminationGracePeriodSeconds\":30}}},\"status\":{}}":
        json: cannot unmarshal object into Go struct field Container.spec.template.spec.containers.image of type string'
      reason: Invalid
      details:
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"name\":\"d\",\"namespace\":\"<ns>\",\"uid\":\"<uid:2>\",\"resourceVersion\":\"<rv:2>\",\"generation\":1,\"creationTimestamp\":\"<time>\",\"managedFields\":[{\"manager\":\"golden\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"time\":\"<time>\",\"fieldsType\":\"FieldsV1\",\"fieldsV1\":{\"f:spec\":{\"f:progressDeadlineSeconds\":{},\"f:replicas\":{},\"f:revisionHistoryLimit\":{},\"f:selector\":{},\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{},\"f:maxUnavailable\":{}},\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:a\":{}}},\"f:spec\":{\"f:containers\":{\"k:{\\\"name\\\":\\\"c\\\"}\":{\".\":{},\"f:image\":{},\"f:imagePullPolicy\":{},\"f:name\":{},\"f:resources\":{},\"f:terminationMessagePath\":{},\"f:terminationMessagePolicy\":{}}},\"f:dnsPolicy\":{},\"f:restartPolicy\":{},\"f:schedulerName\":{},\"f:securityContext\":{},\"f:terminationGracePeriodSeconds\":{}}}}}}]},\"spec\":{\"progressDeadlineSeconds\":600,\"replicas\":1,\"revisionHistoryLimit\":10,\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"strategy\":{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":\"25%\",\"maxSurge\":\"25%\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"image\":{\"image\":\"i\",\"imagePullPolicy\":\"Always\",\"name\":\"c\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\"},\"imagePullPolicy\":\"Always\",\"name\":\"c\",\"resources\":{},\"terminationMessagePath\":\"/dev/termination-log\",\"terminationMessagePolicy\":\"File\"}],\"dnsPolicy\":\"ClusterFirst\",\"restartPolicy\":\"Always\",\"schedulerName\":\"default-scheduler\",\"securityContext\":{},\"terminationGracePeriodSeconds\":30}}},\"status\":{}}":
            json: cannot unmarshal object into Go struct field Container.spec.template.spec.containers.image of type string'
          field: patch
      code: 422
finally:
- DELETE /apis/storage.k8s.io/v1/storageclasses/${id}
