about: orphanDependents, the older form of propagationPolicy; an object that stays is then answered with 202; options of other kinds; what a job's
  deletion warns of, found or not.
steps:
- id: held
  do: POST /api/v1/namespaces/${ns}/configmaps
  body:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: held
      finalizers:
      - example.com/hold
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: held
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
        finalizers:
        - example.com/hold
- id: older-dry-run
  do: DELETE /api/v1/namespaces/${ns}/configmaps/held
  body:
    kind: DeleteOptions
    apiVersion: v1
    orphanDependents: false
    dryRun:
    - All
  answer:
    code: 202
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: held
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:1>
        creationTimestamp: <time>
        deletionTimestamp: <time>
        deletionGracePeriodSeconds: 0
        finalizers:
        - example.com/hold
- id: older
  do: DELETE /api/v1/namespaces/${ns}/configmaps/held
  body:
    kind: DeleteOptions
    apiVersion: v1
    orphanDependents: false
  answer:
    code: 202
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: held
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:2>
        creationTimestamp: <time>
        deletionTimestamp: <time>
        deletionGracePeriodSeconds: 0
        finalizers:
        - example.com/hold
- id: older-again
  do: DELETE /api/v1/namespaces/${ns}/configmaps/held?orphanDependents=false
  answer:
    code: 202
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: held
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:2>
        creationTimestamp: <time>
        deletionTimestamp: <time>
        deletionGracePeriodSeconds: 0
        finalizers:
        - example.com/hold
- id: newer-again
  do: DELETE /api/v1/namespaces/${ns}/configmaps/held?propagationPolicy=Background
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: held
        namespace: <ns>
        uid: <uid:1>
        resourceVersion: <rv:2>
        creationTimestamp: <time>
        deletionTimestamp: <time>
        deletionGracePeriodSeconds: 0
        finalizers:
        - example.com/hold
- id: free
  do: POST /api/v1/namespaces/${ns}/configmaps
  body:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: free
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: free
        namespace: <ns>
        uid: <uid:2>
        resourceVersion: <rv:3>
        creationTimestamp: <time>
- id: gone
  do: DELETE /api/v1/namespaces/${ns}/configmaps/free
  body:
    kind: DeleteOptions
    apiVersion: v1
    orphanDependents: false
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
        name: free
        kind: configmaps
        uid: <uid:2>
- id: orphan
  do: POST /api/v1/namespaces/${ns}/configmaps
  body:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: orphan
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: orphan
        namespace: <ns>
        uid: <uid:3>
        resourceVersion: <rv:4>
        creationTimestamp: <time>
- id: orphaned
  do: DELETE /api/v1/namespaces/${ns}/configmaps/orphan
  body:
    orphanDependents: true
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: orphan
        namespace: <ns>
        uid: <uid:3>
        resourceVersion: <rv:5>
        creationTimestamp: <time>
        deletionTimestamp: <time>
        deletionGracePeriodSeconds: 0
        finalizers:
        - orphan
- id: both
  do: DELETE /api/v1/namespaces/${ns}/configmaps/orphan
  body:
    orphanDependents: true
    propagationPolicy: Orphan
  answer:
    code: 422
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: 'DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Invalid value: "Orphan": orphanDependents and deletionPropagation
        cannot be both set'
      reason: Invalid
      details:
        group: meta.k8s.io
        kind: DeleteOptions
        causes:
        - reason: FieldValueInvalid
          message: 'Invalid value: "Orphan": orphanDependents and deletionPropagation cannot be both set'
          field: propagationPolicy
      code: 422
- id: kind-alone
  do: DELETE /api/v1/namespaces/${ns}/configmaps/orphan
  body:
    kind: ConfigMap
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: no kind "ConfigMap" is registered for version "meta.k8s.io/v1" in scheme "pkg/runtime/scheme.go:111"
      reason: BadRequest
      code: 400
- id: kind-and-version
  do: DELETE /api/v1/namespaces/${ns}/configmaps/orphan
  body:
    kind: Pod
    apiVersion: apps/v1
  answer:
    code: 400
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: no kind "Pod" is registered for version "apps/v1" in scheme "pkg/runtime/scheme.go:111"
      reason: BadRequest
      code: 400
- id: other-version
  do: DELETE /api/v1/namespaces/${ns}/configmaps/nothing
  body:
    kind: DeleteOptions
    apiVersion: example.com/v1
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: configmaps "nothing" not found
      reason: NotFound
      details:
        name: nothing
        kind: configmaps
      code: 404
- id: pod
  do: POST /api/v1/namespaces/${ns}/pods
  body:
    apiVersion: v1
    kind: Pod
    metadata:
      name: p
    spec:
      nodeName: n
      containers:
      - name: c
        image: c
  answer:
    code: 201
    headers:
      content-type: application/json
    body:
      kind: Pod
      apiVersion: v1
      metadata:
        name: p
        namespace: <ns>
        uid: <uid:4>
        resourceVersion: <rv:6>
        generation: 1
        creationTimestamp: <time>
      spec:
        containers:
        - name: c
          image: c
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          imagePullPolicy: Always
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
        dnsPolicy: ClusterFirst
        nodeName: n
        securityContext: {}
        schedulerName: default-scheduler
        tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 300
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 300
        priority: 0
        enableServiceLinks: true
        preemptionPolicy: PreemptLowerPriority
      status:
        phase: Pending
        qosClass: BestEffort
- id: pod-older
  do: DELETE /api/v1/namespaces/${ns}/pods/p
  body:
    orphanDependents: false
  answer:
    code: 202
    headers:
      content-type: application/json
    body:
      kind: Pod
      apiVersion: v1
      metadata:
        name: p
        namespace: <ns>
        uid: <uid:4>
        resourceVersion: <rv:7>
        generation: 2
        creationTimestamp: <time>
        deletionTimestamp: <time>
        deletionGracePeriodSeconds: 30
      spec:
        containers:
        - name: c
          image: c
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          imagePullPolicy: Always
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
        dnsPolicy: ClusterFirst
        nodeName: n
        securityContext: {}
        schedulerName: default-scheduler
        tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 300
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 300
        priority: 0
        enableServiceLinks: true
        preemptionPolicy: PreemptLowerPriority
      status:
        phase: Pending
        qosClass: BestEffort
- id: job-missing
  do: DELETE /apis/batch/v1/namespaces/${ns}/jobs/nothing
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
      message: jobs.batch "nothing" not found
      reason: NotFound
      details:
        name: nothing
        group: batch
        kind: jobs
      code: 404
- id: job-missing-orphan
  do: DELETE /apis/batch/v1/namespaces/${ns}/jobs/nothing?orphanDependents=true
  answer:
    code: 404
    headers:
      content-type: application/json
    body:
      kind: Status
      apiVersion: v1
      metadata: {}
      status: Failure
      message: jobs.batch "nothing" not found
      reason: NotFound
      details:
        name: nothing
        group: batch
        kind: jobs
      code: 404
- id: jobs-none
  do: DELETE /apis/batch/v1/namespaces/${ns}/jobs?labelSelector=a=b
  answer:
    code: 200
    headers:
      content-type: application/json
      warning:
      - 299 - "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan
        to suppress this warning"
    body:
      kind: JobList
      apiVersion: batch/v1
      metadata:
        resourceVersion: <rv>
      items: []
- id: jobs-background
  do: DELETE /apis/batch/v1/namespaces/${ns}/jobs?propagationPolicy=Background
  answer:
    code: 200
    headers:
      content-type: application/json
    body:
      kind: JobList
      apiVersion: batch/v1
      metadata:
        resourceVersion: <rv>
      items: []
